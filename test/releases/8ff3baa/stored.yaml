# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2026-12-25T20:13:10.177Z
remembered: {}
files:
  state-fleet/health.json: |
    73716836e2370281f46414365435bf7d0b6e34c63b24f2dac16f6e9b2c563668
    {"format":1,"writtenAt":1798229590116,"overrides":[{"id":"f7d8ceeb","target":{"kind":"site","site":"fra"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229588452}],"targets":[["aa7e654ee109f0a0bcdb8fe169bc2364","AY3v1/aqNAEKc3RhdHVzIDIwMAEFAAwBAAJldQUADAEA"]]}
  state-fleet/server-id: |
    33a5715a
  state-fleet/signing-key.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIAQx8jl7GOsOzKZZYnjs2LofHDKtWsNf+zT6hVe9+FVR
    -----END PRIVATE KEY-----
  state-fleet/token: |
    TwW0ujNVy1empDp9kg2Sq2BuPoSaV8aUoB3Rcmodh5A
  state/capacity.json: |
    a96bc3c3619664331f9004029d5c5ab223b44e104439a242045455666762097f
    {"format":1,"writtenAt":1798229580791,"record":"eyJmb3JtYXQiOjEsInNlcnZpY2VzIjpbWyJ3ZWIiLFtdXV0sImZhY3RvcnMiOnt9fQ=="}
  state/overrides.json: |
    {
      "format": 1,
      "overrides": [
        {
          "id": "d36454de",
          "target": {
            "kind": "endpoint",
            "service": "web",
            "site": "fra",
            "endpoint": "192.0.2.12"
          },
          "action": "drain",
          "reason": "kernel",
          "author": "alice",
          "createdAt": 1798229576534
        },
        {
          "id": "f788ed89",
          "target": {
            "kind": "pool",
            "service": "web",
            "site": "sin"
          },
          "action": "down",
          "reason": "flood",
          "author": "bob",
          "createdAt": 1798229577495,
          "expiresAt": 1800821577495
        }
      ]
    }
  state/server-id: |
    d8afd7df
  state/token: |
    scsSiPs6gjClI5y_HYYi4IREqaNDZCgEZmhQ4DgPn7I
store:
  - - SET
    - "{windrose:frozen}:a:probe-1:incarnation"
    - "1"
  - - XADD
    - "{windrose:frozen}:a:probe-1:log"
    - 1798229586608-0
    - w
    - "1"
  - - XADD
    - "{windrose:frozen}:a:probe-1:log"
    - 1798229586783-0
    - d
    - base64: AQAAAAABAAAAAgGirtXzQwABAAAAAQpzdGF0dXMgMjAwqn5lTuEJAX0ADGsuzlIAAA==
    - s
    - ""
  - - SET
    - "{windrose:frozen}:a:probe-1:sequence"
    - "2"
  - - SET
    - "{windrose:frozen}:a:probe-1:table"
    - base64: DzE3OTgyMjk1ODY2MDgtMAABAAAAAAEAAAABAaKu1fKsAAAAAAAA
  - - SADD
    - "{windrose:frozen}:agents"
    - probe-1
  - - XADD
    - "{windrose:frozen}:audit"
    - 1798229588474-0
    - action
    - put
    - by
    - alice
    - override
    - '{"id":"f7d8ceeb","target":{"kind":"site","site":"fra"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229588452}'
  - - XADD
    - "{windrose:frozen}:audit"
    - 1798229589149-0
    - action
    - put
    - by
    - alice
    - override
    - '{"id":"f4aa4803","target":{"kind":"site","site":"iad"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798229589141}'
  - - XADD
    - "{windrose:frozen}:audit"
    - 1798229589783-0
    - action
    - remove
    - by
    - root
    - override
    - '{"id":"f4aa4803","target":{"kind":"site","site":"iad"},"action":"drain","reason":"cleared","author":"alice","createdAt":1798229589141}'
  - - SET
    - "{windrose:frozen}:birth"
    - 62591f22-6d78-48e3-bc57-f63906675011
  - - SET
    - "{windrose:frozen}:checks:6e00e90e616751f1"
    - '{"format":1,"revision":"782449378489","checks":[{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":3,"jitter":0.1,"port":26772,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}],"targets":[["127.0.0.1","ipv4",0]],"controlTargets":[]}'
  - - SET
    - "{windrose:frozen}:fence"
    - "1"
  - - SET
    - "{windrose:frozen}:keeper"
    - ns1-33a5715a 1
  - - SET
    - "{windrose:frozen}:load:ns1-33a5715a:incarnation"
    - "1"
  - - SET
    - "{windrose:frozen}:load:ns1-33a5715a:sequence"
    - "1"
  - - HSET
    - "{windrose:frozen}:overrides"
    - f7d8ceeb
    - '{"id":"f7d8ceeb","target":{"kind":"site","site":"fra"},"action":"drain","reason":"kernel","author":"alice","createdAt":1798229588452}'
  - - SET
    - "{windrose:frozen}:s:ns1-33a5715a"
    - 6e00e90e616751f1
  - - SADD
    - "{windrose:frozen}:servers"
    - ns1-33a5715a
  - - SET
    - "{windrose:frozen}:states"
    - base64: DzE3OTgyMjk1ODQ2OTQtMAABAAAAAQAAAAEAAAABqn5lTuEJ8KC824/habwjZAAXAQABDW5vIHJlcG9ydCB5ZXQAAAAAAAA=
  - - XADD
    - "{windrose:frozen}:states:log"
    - 1798229584694-0
    - w
    - "1"
  - - XADD
    - "{windrose:frozen}:states:log"
    - 1798229587874-0
    - d
    - base64: AQAAAAEAAAACAAAAAap+ZU7hCfCgvNuP4Wm8I2QAIQGN79f2qjQBCnN0YXR1cyAyMDABBQAMAQACZXUFAAwBAA==
    - s
    - ""
