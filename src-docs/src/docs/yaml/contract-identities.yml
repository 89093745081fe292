rpcnet:
  client:
    contracts:
      "[shop.Payouts]":
        peer-identities: payouts.shop.example.com, spiffe://example.com/payouts/*
