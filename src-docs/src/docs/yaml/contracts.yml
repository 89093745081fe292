# tag::timeouts[]
rpcnet:
  client:
    timeout: 5s
    contracts:
      "[shop.Stock]":
        timeout: 2s
# end::timeouts[]
        wait-for-worker: 500ms
# tag::timeouts[]
        methods:
          reserve:
            timeout: 1m
# end::timeouts[]
      "[shop.Notices]":
        data-mime-type: text/plain # provided by a custom PayloadCodec
        tags:
          zone: eu-west-1a
