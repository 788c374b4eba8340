"""Prints its arguments and its marked variables, as a careless application does."""

import base64
import json
import os
import sys
import urllib.parse

print(sys.argv)
for value in [sys.argv[-2], *(v for v in os.environ.values() if "Zq7Marked" in v)]:
    print("plain", value, json.dumps(value), urllib.parse.quote(value), value.encode().hex())
    for user in ("", "a:", "ab:", "abc:"):
        print(base64.b64encode((user + value).encode()).decode())
sys.exit(3)
