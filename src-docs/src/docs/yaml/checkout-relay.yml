rpcnet:
  client:
    contracts:
      "[shop.Payouts]":
        token:
          relay: true
