#!/bin/sh
curl -s -H "Authorization: Bearer $TOKEN" --json '{"number":9007199254740993}' "$NODE_URL/rpc/shop.Tickets/v1/find"
