rpcnet:
  security:
    identities:
      "[spiffe://example.com/director/*]": payouts:read, payouts:write
      "[checkout.example.org]": payouts:read
