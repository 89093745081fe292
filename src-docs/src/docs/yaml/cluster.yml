rpcnet:
  cluster:
    seeds: shop-nodes:7946 # each address of this name is a seed
    startup: wait # optional: delay startup until another member responds
    startup-timeout: 1m
