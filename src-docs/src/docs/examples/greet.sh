#!/bin/sh
# tag::call[]
curl -s -H "Authorization: Bearer $TOKEN" --json '{"name":"Ada"}' \
    http://localhost:8080/rpc/demo.Greeter/v1/greet
# end::call[]
