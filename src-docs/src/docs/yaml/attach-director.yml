rpcnet:
  node:
    role: director
  director:
    forward: shop.*
    attach:
      "[shop-17.example.org]": shop.Stock, shop.Printer # the name in the certificate of the worker
      "[*.kiosks.example.org]": shop.Printer
    withhold-tokens: true
