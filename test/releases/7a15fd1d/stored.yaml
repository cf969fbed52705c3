# Recorded by "npm run freeze". Do not edit. All keys and tokens were made for this test.
at: 2027-01-05T14:01:57.979Z
remembered:
  reader: M-hA4DSl6N2cqMmNFQ0nmUz3JAmWc2_x88AUgJwtw7A
  operator: PIKNtyP76yn45KpyrpswTqG4Qt_DQMPEVJv8EOV5qKk
  pusher: cM4enNPs3H9KE7Z2rwxmiSGv9x2_-zsFQCNuwDm8BuA
  past: 2027-01-05T13:57:25.729Z
  admin: NQykL7p-5WjDQKWSgWwzEgK9Zlkat9ckBYVSjCEZcdE
  asg: YxpspVB3RvNCLYJXTLrIh0ni_YUhDwjhHnQNqUGZXPI
  pager: 1PtLW7EaE67bnYytPJ3-J9M62YHlR5OrSU5GSpg5aKM
  expiring: OO6QgCsxqoiq1PPAbgyUH4XVwfyDGC3U1Cno4Fg7VM4
  expired: n6euCPTZNqdFWmXNkuVTmkrXVVNI7TH2aP5f8aFNM5Y
  left: mRjt46v6QDv2SoFsgJ5F0yunFNeGGF1jAULYZwjuCrs
  returned: fwHKFS1We6ruwzLKZAcB3EAB7F8hUaPKp4BZOkO0YSQ
  retired: KuqURAnzP0tG6dMK-n4ZaeD0OUNNNLky4T7atBGEoWw
  first: 541c89a94f
  head: ab12c56950
  clearedDrill: 098bcfcf2f
  listedAt: 2027-01-05T13:58:08.777Z
  runningDrill: faa5155310
  openSession: 1799200691927.oVMn6WZ0bzov0Q_IiDrbY90W8SVWf1YQfzfHOP1fcTQ
  closedSession: 1799200694923.IoAfMmVC51Wrlnkq1CjxD5B4Dp3vwkrKZQoOY-CGxik
  team: fSS507aHd2HhHOTBNNBVfqUPyM-8xiVfjgl30jV2i8k
  local: nUBCoVoom5bE3WkcZ27HzZW--6iPU427nzamyJrgRtI
  platform: n0dRuz6-qjzqZJRyaqTgQbnB4MZf5JpkznaM1zRT3Ao
  ended: sin-20270105T135855Z
  open: fra-20270105T135855Z
  pay: fhnVKGvjxMyTRGRCPLFSFSSQzztt0SyI5h4cErs7CPo
  sre: YcTgBV4X4rKh2EnI7-pj2lvTrouL6TRq9N7k3p_tiqA
  deploy: 08b9fd831d
  ci: TPpHamT-r-FE3Moq-X00F_njWlRId5vhGu17aQtT2mg
  abandoned: cae0acc8c6
  underFirst: 2027-01-05T14:01:19.515Z
  oncall: 8FgTBCqPlANJxUh_XETpiNTzeamire_QohGiQnQWqUo
files:
  calm/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["hLSmllyA4Z304gxBgYj6y5cTQ6uCar9cbvEG82h3ZkI="]
      iad/ns2: ["cETMG4g4GemOVQ4k1r2GkGvZ96ln2VVMVQOmhs/HIdk="]
  calm/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEILneI82kf+Za+ttdEjQwgh/dOT0K5vM0QaIBtcg6Rz8O
    -----END PRIVATE KEY-----
  calm/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIBK/ZE6qsIcoA9N62PXYDcwmTwPoAksZ6EdEI+UAp/Bb
    -----END PRIVATE KEY-----
  calm/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    oncall:
      role: administer
      sha256: d7ed5f1e035eebd2375f3b0f203e46c7dbfbf236391ea23826676edba46286eb
  calmer/.windrose-base/.gitignore: |
    *
  calmer/.windrose-base/base.json: |
    {"server":"fra/ns1","rollout":{"id":"283799a5c4","generation":1,"content":"8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4"}}
  cart/.windrose-base/.gitignore: |
    *
  cart/.windrose-base/base.json: |
    {"server":"fra/ns1","team":"cart","rollout":{"id":"43f1934ec1","generation":2,"content":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d"}}
  cart/cart.zone: |
    note.cart 300 TXT "second of the team"
  clusters/.gitignore: |
    # The secrets of windrose. Back them up elsewhere. gslb/ and the values of the clusters belong in git.
    /operator/
    /shared/
    /*/secret.yaml
    /agent-*/
    *.token
  clusters/NEXT-STEPS.txt: |
    1. Open UDP and TCP port 53 of all addresses to everybody, and TCP port 6380 of 192.0.2.53 and 198.51.100.53 to the other clusters and to agents.
       The store shares its address with the name servers. If your load balancer cannot do that, edit store.service in each values.yaml, and run "windrose fleet sync".

    2. Run each line against its cluster, one after the other. CHART is the chart of windrose:
         kubectl apply -f fra/secret.yaml && helm upgrade --install gslb CHART -f fra/values.yaml --wait
         kubectl apply -f iad/secret.yaml && helm upgrade --install gslb CHART -f iad/values.yaml --wait

    3. Add these records to the parent of clusters.example:
         clusters.example. 300 IN NS ns1.clusters.example.
         clusters.example. 300 IN NS ns2.clusters.example.
         ns1.clusters.example. 300 IN A 192.0.2.53
         ns2.clusters.example. 300 IN A 198.51.100.53

    4. Give an application a name, in each cluster that runs it. Names below failover.clusters.example go to the first healthy cluster instead:
         kubectl annotate ingress shop windrose/hostname=shop.clusters.example
         kubectl exec gslb-windrose-0 -- windrose status

    5. Later, after an edit in gslb/ or shared/, update the files of the clusters:
         windrose fleet sync
  clusters/fra/secret.yaml: |
    # The keys of the cluster fra, and the files of shared/. "windrose fleet sync" rewrites it. Do not commit it.
    apiVersion: v1
    kind: Secret
    metadata:
      name: gslb-windrose
    data:
      "api.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJ6RENDQVhLZ0F3SUJBZ0lRVjJBZldzTHQ0cEQ4MzlvNGE3U1c5akFLQmdncWhrak9QUVFEQWpBMk1UUXcKTWdZRFZRUURFeXQzYVc1a2NtOXpaU0JoZFhSb2IzSnBkSGtnTWpBeU55MHdNUzB3TlZReE5Eb3dNVG8xTmk0NQpOalJhTUI0WERUSTNNREV3TkRFME1ERTFObG9YRFRNM01ERXdOVEF5TURFMU5sb3dJREVlTUJ3R0ExVUVBeE1WClozTnNZaTEzYVc1a2NtOXpaUzFqYjI1MGNtOXNNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUUKbUZGSDVOTEdHemw3ZnB3TG5pdm14d28xajFuQzA2TmREWGZ0cmU3UTZPL1JCYlBUUWZ6UUZxYy9UZmFtdG1JLwo5WWFFY0hnaDBGT05pbitGU3Naa2RhTjRNSFl3REFZRFZSMFRBUUgvQkFJd0FEQU9CZ05WSFE4QkFmOEVCQU1DCkI0QXdFd1lEVlIwbEJBd3dDZ1lJS3dZQkJRVUhBd0V3SHdZRFZSMGpCQmd3Rm9BVStPKzZXb0NwT2pjRHU0UUIKUytWM1hibS93VUF3SUFZRFZSMFJCQmt3RjRJVlozTnNZaTEzYVc1a2NtOXpaUzFqYjI1MGNtOXNNQW9HQ0NxRwpTTTQ5QkFNQ0EwZ0FNRVVDSVFDSlpNTzNJdWlxdklWdTA4Z002N1IyOFhTS2llRTd6bU1ad1hSVndNZUVjQUlnCmYzb2UrTjlpbFNSZjBSTEY1azV0U3hlcktBajgzWHhQU3NlODh5Zm5kQWc9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
      "api.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEJHMHdhd0lCQVFRZzBvZTZHSERxU0Z2L0FpZlIKakNBTTFwWU9LOCtpVHdCdGMzQ3FVU1VMSXhxaFJBTkNBQVNZVVVmazBzWWJPWHQrbkF1ZUsrYkhDaldQV2NMVApvMTBOZCsydDd0RG83OUVGczlOQi9OQVdwejlOOXFhMllqLzFob1J3ZUNIUVU0MktmNFZLeG1SMQotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
      "ca.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZXZ0F3SUJBZ0lRRlJwSUZLMkZwMEpLYXBNaTM5UFpMVEFLQmdncWhrak9QUVFEQWpBMk1UUXcKTWdZRFZRUURFeXQzYVc1a2NtOXpaU0JoZFhSb2IzSnBkSGtnTWpBeU55MHdNUzB3TlZReE5Eb3dNVG8xTmk0NQpOalJhTUI0WERUSTNNREV3TkRFME1ERTFObG9YRFRNM01ERXdOVEF5TURFMU5sb3dOakUwTURJR0ExVUVBeE1yCmQybHVaSEp2YzJVZ1lYVjBhRzl5YVhSNUlESXdNamN0TURFdE1EVlVNVFE2TURFNk5UWXVPVFkwV2pCWk1CTUcKQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJFbWNoZEFLNGxvQlQzaGNUdlJRMlR0U1VyZUxvU0pCVlp6OAp6cmtRZlBrbDBoL0xHMi9OTEo1SGcrdjc3eDFzdWxYTWgremh6WGVwbFZNa0d5N2hYdStqUlRCRE1CSUdBMVVkCkV3RUIvd1FJTUFZQkFmOENBUUF3RGdZRFZSMFBBUUgvQkFRREFnSUVNQjBHQTFVZERnUVdCQlQ0NzdwYWdLazYKTndPN2hBRkw1WGRkdWIvQlFEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUF3QUNBZVducVZjbXlObXlOaG9hYgpEQ0xzT0hzTGx4V3ZQYUY5cmhjaHVwOENJUURaOFVON25ZbzJuUVdoeWVWTkluTDdIMXhSTE1ERDhrV01zNThvCktFWFdjUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
      "checksum": "MjA4M2RjMDg1MGI2YjJlNWYyMmMxYmNjMjMzMWE5YjE="
      "fleet.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1DNENBUUF3QlFZREsyVndCQ0lFSUZsQ1pNbDNZNUxiMXRmRVdubkNlUERKMWJFbnVweTJmYUdxSnM2c0xUWFEKLS0tLS1FTkQgUFJJVkFURSBLRVktLS0tLQo="
      "fleet.yaml": "IyBQdWJsaWMga2V5cyBvZiBhbGwgc2VydmVycyBhbmQgYWdlbnRzCnNlcnZlcnM6CiAgZnJhLyo6IFsiMDZBTEp2WXFZL0FGMkEveUc2Mjd6bWkwWXJ4QjYydVJHL01GaGxxZC9NRT0iXQogIGlhZC8qOiBbIlMxL3ZnRUxUVTA5SWVKRlJSbW5XRG9qNWNVd2RtZDRQZ25DUWRBTXhmZ2s9Il0K"
      "redis.conf": "IyBBIHN0b3JlIGZvciB3aW5kcm9zZSwgZm9yIFJlZGlzIDcgb3IgVmFsa2V5LiBNYWRlIGJ5ICJ3aW5kcm9zZSBpbml0Ii4KYmluZCAqIC06OioKCiMgVExTIG9ubHkuIENsaWVudHMgbG9nIGluIHdpdGggYSBwYXNzd29yZC4KcG9ydCAwCnRscy1wb3J0IDYzODAKdGxzLWNlcnQtZmlsZSAiL2V0Yy9yZWRpcy93aW5kcm9zZS5jcnQiCnRscy1rZXktZmlsZSAiL2V0Yy9yZWRpcy93aW5kcm9zZS5rZXkiCnRscy1hdXRoLWNsaWVudHMgbm8KCiMgTm90aGluZyBpcyBzYXZlZDogc2VydmVycyBhbmQgYWdlbnRzIHdyaXRlIHRoZWlyIGVudHJpZXMgYWdhaW4gYWZ0ZXIgYSByZXN0YXJ0LgpzYXZlICIiCmFwcGVuZG9ubHkgbm8KZGJmaWxlbmFtZSB3aW5kcm9zZS5yZGIKCiMgT25lIGFnZW50IGNhbm5vdCBmaWxsIHRoZSBtZW1vcnkuCm1heG1lbW9yeSA1MTJtYgpwcm90by1tYXgtYnVsay1sZW4gMzJtYgptYXhtZW1vcnktY2xpZW50cyAxMjhtYgoKIyBPbmUgdXNlciBmb3IgZWFjaCBtYWNoaW5lLCB3aXRoIHRoZSBTSEEtMjU2IGhhc2ggb2YgaXRzIHBhc3N3b3JkLiAid2luZHJvc2VfYWRtaW4iIGNhbiBvbmx5IGFkZCBhbmQgcmVtb3ZlIHVzZXJzLgp1c2VyIGRlZmF1bHQgb2ZmCnVzZXIgd2luZHJvc2UtZnJhICNhZjhjZmI2MGZkOWJhYmY4ZDMyZTY5MGJhZDBlNjMxNmYzOTVlNjIzMTVhYzI0NDhjYjQ3ZTk2NjJjMTRmYWFhIG9uIHJlc2V0a2V5cyByZXNldGNoYW5uZWxzIC1AYWxsIH53aW5kcm9zZTp7ZGVmYXVsdH06KiAmd2luZHJvc2U6e2RlZmF1bHR9ICtzZXQgK211bHRpICtleGVjICtzY2FuICtwdWJsaXNoICtzdWJzY3JpYmUgK2F1dGggK3NlbGVjdCArcGluZyAraW5mbyArY2xpZW50fHNldG5hbWUgK2NsdXN0ZXJ8c2xvdHMgK2NsdXN0ZXJ8aW5mbyArYXNraW5nICtyZWFkb25seSArZ2V0cmFuZ2UKdXNlciB3aW5kcm9zZS1pYWQgIzFjNTYzOWMxMTEwYzQzYjA4Yjg3MzFkMjE0NWQwMjlmNjcxZGY2ZGQwMzRiYjM5YzliMmNjOTNkNWQ2NTQyNDggb24gcmVzZXRrZXlzIHJlc2V0Y2hhbm5lbHMgLUBhbGwgfndpbmRyb3NlOntkZWZhdWx0fToqICZ3aW5kcm9zZTp7ZGVmYXVsdH0gK3NldCArbXVsdGkgK2V4ZWMgK3NjYW4gK3B1Ymxpc2ggK3N1YnNjcmliZSArYXV0aCArc2VsZWN0ICtwaW5nICtpbmZvICtjbGllbnR8c2V0bmFtZSArY2x1c3RlcnxzbG90cyArY2x1c3RlcnxpbmZvICthc2tpbmcgK3JlYWRvbmx5ICtnZXRyYW5nZQo="
      "redis.password": "TDlQSXdURV9XZmphcEJwTUc1ZXkwOGZVeWlzTTc1Z3N0bHZYa3lOUm4tWQo="
      "store.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJ6akNDQVhTZ0F3SUJBZ0lRU04vY1pOdUk4MjBrbXpJcGV4V0lrakFLQmdncWhrak9QUVFEQWpBMk1UUXcKTWdZRFZRUURFeXQzYVc1a2NtOXpaU0JoZFhSb2IzSnBkSGtnTWpBeU55MHdNUzB3TlZReE5Eb3dNVG8xTmk0NQpOalJhTUI0WERUSTNNREV3TkRFME1ERTFObG9YRFRNM01ERXdOVEF5TURFMU5sb3dIakVjTUJvR0ExVUVBeE1UClozTnNZaTEzYVc1a2NtOXpaUzF6ZEc5eVpUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJJYlMKVlAySTh6ZGRpZUI2TzR4bDkveC9lSSt0N3dTRWE2aUtrc0I2T3pYUGZhdGZyOUFXaTR5NjRiWHVtNU15SlZwdAplSjd2c016eEZsL1BudVI0ZXIramZEQjZNQXdHQTFVZEV3RUIvd1FDTUFBd0RnWURWUjBQQVFIL0JBUURBZ2VBCk1CTUdBMVVkSlFRTU1Bb0dDQ3NHQVFVRkJ3TUJNQjhHQTFVZEl3UVlNQmFBRlBqdnVscUFxVG8zQTd1RUFVdmwKZDEyNXY4RkFNQ1FHQTFVZEVRUWRNQnVDRTJkemJHSXRkMmx1WkhKdmMyVXRjM1J2Y21XSEJNQUFBalV3Q2dZSQpLb1pJemowRUF3SURTQUF3UlFJZ01WM1MyYUlXQmFxK3JRUFlNVHd0K2VJaHZoN2tSNm12K2ZsUGJiVUZWWmtDCklRQzBzWG5lelltYjB4N2FmeXE4SjFDbjZ5U3RmdnNUSXJhRTNiN2NZcWI3VlE9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
      "store.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEJHMHdhd0lCQVFRZzRwZkNBNUx2T0k4VkxyUlEKVU11Z1plNVcxZkJqL0Z4SmpzWTR5em12R1pXaFJBTkNBQVNHMGxUOWlQTTNYWW5nZWp1TVpmZjhmM2lQcmU4RQpoR3VvaXBMQWVqczF6MzJyWDYvUUZvdU11dUcxN3B1VE1pVmFiWGllNzdETThSWmZ6NTdrZUhxLwotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
      "token": "QU1hV3JZNzlOLWpDMnNnV0ktLWpNcnlkWlc5SDhDaHh5UWJQUmR6ZkZYOAo="
      "tokens.yaml": "IyBUb2tlbnMgb2YgdGhlIGNvbnRyb2wgQVBJLCBieSB0aGVpciBoYXNoZXMuIE1hZGUgYnkgIndpbmRyb3NlIGtleXMgdG9rZW4iCmFkbWluOgogIHJvbGU6IGFkbWluaXN0ZXIKICBzaGEyNTY6IDNhYTUyNTcwNGJhYjM0ZmM0ZTY4ZDcwYTgyOTU1MDA0ZDg0OGY1YjM5MDVhYWMwNWYxNTczN2M0YWQ5MmJhOWMKY29udHJvbGxlci1mcmE6CiAgcm9sZTogcmVnaXN0ZXIKICBzaXRlczoKICAgIC0gZnJhCiAgc2hhMjU2OiA5MzYzYjM2NTE3YzAwMGVjYWMyNjExNTcwZmUwNzQ3MTlhMjBlMGIwOWMyMDJiMTYyZGFmY2U0MDQ3YTRiZmI0CmNvbnRyb2xsZXItaWFkOgogIHJvbGU6IHJlZ2lzdGVyCiAgc2l0ZXM6CiAgICAtIGlhZAogIHNoYTI1NjogZTg5ZGJmMTFkNDVjZjBmOGQ5NDAwNjBkNTY4MzcwMjZhMDNiNjA1MGVkNjY4YTY3NWI3ZWE2N2VlZjljZDU0ZQo="
  clusters/fra/sync.json: |
    {"files":"225975a006fbcbb868a3a815519c3474","receivers":[]}
  clusters/fra/values.yaml: |
    # The values of the cluster fra. "windrose fleet sync" rewrites zones and fleet.checksum, and health.stores and the
    # shared receivers in the configuration. All else is yours to edit; the chart's values.yaml lists more.
    fullnameOverride: gslb-windrose
    image: { repository: "registry.example.com/windrose", tag: "" }
    fleet: { secret: gslb-windrose, checksum: "2083dc0850b6b2e5f22c1bcc2331a9b1" }
    replicas: 2
    # Without a request, the name server would get the least CPU on a busy node.
    resources: { requests: { cpu: 250m, memory: 192Mi } }
    env: [ { name: WINDROSE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } } ]
    listen: "0.0.0.0:53"
    metrics: "0.0.0.0:9153"
    service: { loadBalancerIP: 192.0.2.53 }
    # If your load balancer cannot share an address, give the store another one, and run "windrose fleet sync".
    store: { enabled: true, service: { loadBalancerIP: 192.0.2.53 } }
    controller:
      enabled: true
      site: "fra"
      api: [ "https://gslb-windrose-control:8053" ]
      secret: gslb-windrose
      privateCA: true
    configuration: |
      # The settings of this cluster's name servers. Sites, checks, services and zones are in gslb/gslb.yaml.
      include: gslb.yaml

      server:
        # One thread uses the CPU that the pod requests. The default is one for each core of the node.
        udp_threads: 1
        # kube-proxy sends known UDP flows to a stopping pod until its readiness probe has failed, which takes 12 s. Keep this from 15 s to 29 s.
        stop_delay: 20s
        # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
        check_ds: 5m
        # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
        check_name_servers: on

      control:
        listen: [127.0.0.1:8053, "0.0.0.0:8443"]
        cert_file: api.crt
        key_file: api.key
        tokens: tokens.yaml

      health:
        vantage: fra
        keys: fleet.yaml
        signing_key: fleet.key
        stores: [
          { url: "rediss://gslb-windrose-store:6380", username: windrose-fra, password_file: redis.password, ca_file: ca.crt },
          { url: "rediss://198.51.100.53:6380", username: windrose-fra, password_file: redis.password, ca_file: ca.crt }]
    zones:
      # Copies of the files in gslb/. Edit them there.
      clusters.example.zone: |
        ; The static records of clusters.example. The steered names are in gslb.yaml.
        $TTL 1h
        @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
        @ IN NS ns1
        @ IN NS ns2
        ns1 IN A 192.0.2.53
        ns2 IN A 198.51.100.53
      gslb.yaml: |
        # Made by "windrose init". The settings of all clusters, without any secret. Keep gslb/ in git.
        # After a change: windrose fleet sync, then helm upgrade in each cluster.

        health:
          # Each place with a server or an agent has one vote on what is healthy.
          vantages: { fra: {}, iad: {} }

        sites:
          fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
          iad: { title: Dulles, at: [38.94, -77.46], country: US }

        # For all checks, also those of teams.
        check_defaults:
          # A check that sets one of these keys still inherits the others.
          inherit: per_key
          # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
          interval: 5s
          fast_interval: 1s
          down_after: 2s
          keep_connection: 10m
          # Clients also leave a pool that stays up, but fails a steady share of its probes.
          when_unreliable: avoid
          vantages: all

        checks:
          # Any answer of the ingress below 500 passes, so an application needs no health page, and its Ingress and its certificate need not
          # have the name in this zone. The controller reports whether it has a ready pod.
          app: { type: https, path: /, expect: { status: "200-499" }, tls: { verify: off } }

        # The controllers fill the pools. Failover follows their order.
        services:
          nearest:
            policy: nearest
            checks: [app]
            pools: { fra: [], iad: [] }
          failover:
            policy: failover
            checks: [app]
            pools: { fra: [], iad: [] }

        zones:
          clusters.example:
            records: clusters.example.zone
            # An annotation may create these names.
            templates: { "*": nearest, "*.failover": failover }
  clusters/gslb/clusters.example.zone: |
    ; The static records of clusters.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  clusters/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all clusters, without any secret. Keep gslb/ in git.
    # After a change: windrose fleet sync, then helm upgrade in each cluster.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      # Any answer of the ingress below 500 passes, so an application needs no health page, and its Ingress and its certificate need not
      # have the name in this zone. The controller reports whether it has a ready pod.
      app: { type: https, path: /, expect: { status: "200-499" }, tls: { verify: off } }

    # The controllers fill the pools. Failover follows their order.
    services:
      nearest:
        policy: nearest
        checks: [app]
        pools: { fra: [], iad: [] }
      failover:
        policy: failover
        checks: [app]
        pools: { fra: [], iad: [] }

    zones:
      clusters.example:
        records: clusters.example.zone
        # An annotation may create these names.
        templates: { "*": nearest, "*.failover": failover }
  clusters/iad/secret.yaml: |
    # The keys of the cluster iad, and the files of shared/. "windrose fleet sync" rewrites it. Do not commit it.
    apiVersion: v1
    kind: Secret
    metadata:
      name: gslb-windrose
    data:
      "api.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJ6RENDQVhLZ0F3SUJBZ0lRVlVOdHRqNmIvdDI1N3RXOTVHdFBEakFLQmdncWhrak9QUVFEQWpBMk1UUXcKTWdZRFZRUURFeXQzYVc1a2NtOXpaU0JoZFhSb2IzSnBkSGtnTWpBeU55MHdNUzB3TlZReE5Eb3dNVG8xTmk0NQpOalJhTUI0WERUSTNNREV3TkRFME1ERTFObG9YRFRNM01ERXdOVEF5TURFMU5sb3dJREVlTUJ3R0ExVUVBeE1WClozTnNZaTEzYVc1a2NtOXpaUzFqYjI1MGNtOXNNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUUKR1hvd0V1UHcrVDAvMTJEOURmNS9jRWNaRnVCVTkzRVVjQU94S1RUUFcwTC9kRWNDdEp6NERMTnpGRmdyNDdGVgp5OVFLb1ZjUDRQRnFZdHM0SnZkNDg2TjRNSFl3REFZRFZSMFRBUUgvQkFJd0FEQU9CZ05WSFE4QkFmOEVCQU1DCkI0QXdFd1lEVlIwbEJBd3dDZ1lJS3dZQkJRVUhBd0V3SHdZRFZSMGpCQmd3Rm9BVStPKzZXb0NwT2pjRHU0UUIKUytWM1hibS93VUF3SUFZRFZSMFJCQmt3RjRJVlozTnNZaTEzYVc1a2NtOXpaUzFqYjI1MGNtOXNNQW9HQ0NxRwpTTTQ5QkFNQ0EwZ0FNRVVDSUFrU2tEWHlBMmN5UThXbnpqOTJuVHQ2cGFmZENHL2xoL0ZPNUwyZUlJbXVBaUVBCjV5WC82Ym15M1ZqUFFIcjdBbWFOTEFqN2xDZG5BVGxBZVZ1dG9GTXpYL1U9Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
      "api.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEJHMHdhd0lCQVFRZ1h0L1dWa1ZhazdMaFhJNjIKYVRsNnBVbllIWHFEUnh5Z0s5TjhIU1JQaGllaFJBTkNBQVFaZWpBUzQvRDVQVC9YWVAwTi9uOXdSeGtXNEZUMwpjUlJ3QTdFcE5NOWJRdjkwUndLMG5QZ01zM01VV0N2anNWWEwxQXFoVncvZzhXcGkyemdtOTNqegotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
      "ca.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzRENDQVZXZ0F3SUJBZ0lRRlJwSUZLMkZwMEpLYXBNaTM5UFpMVEFLQmdncWhrak9QUVFEQWpBMk1UUXcKTWdZRFZRUURFeXQzYVc1a2NtOXpaU0JoZFhSb2IzSnBkSGtnTWpBeU55MHdNUzB3TlZReE5Eb3dNVG8xTmk0NQpOalJhTUI0WERUSTNNREV3TkRFME1ERTFObG9YRFRNM01ERXdOVEF5TURFMU5sb3dOakUwTURJR0ExVUVBeE1yCmQybHVaSEp2YzJVZ1lYVjBhRzl5YVhSNUlESXdNamN0TURFdE1EVlVNVFE2TURFNk5UWXVPVFkwV2pCWk1CTUcKQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJFbWNoZEFLNGxvQlQzaGNUdlJRMlR0U1VyZUxvU0pCVlp6OAp6cmtRZlBrbDBoL0xHMi9OTEo1SGcrdjc3eDFzdWxYTWgremh6WGVwbFZNa0d5N2hYdStqUlRCRE1CSUdBMVVkCkV3RUIvd1FJTUFZQkFmOENBUUF3RGdZRFZSMFBBUUgvQkFRREFnSUVNQjBHQTFVZERnUVdCQlQ0NzdwYWdLazYKTndPN2hBRkw1WGRkdWIvQlFEQUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUF3QUNBZVducVZjbXlObXlOaG9hYgpEQ0xzT0hzTGx4V3ZQYUY5cmhjaHVwOENJUURaOFVON25ZbzJuUVdoeWVWTkluTDdIMXhSTE1ERDhrV01zNThvCktFWFdjUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"
      "checksum": "YzYyNDNlODZjZDlkOGJjZWY3MWIxOTQ0OGYzM2VkZjI="
      "fleet.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1DNENBUUF3QlFZREsyVndCQ0lFSUdxWCtiYy9HTWFrU3ppSEJObnhzbXU2b3puNGtKT0dOb3ZoVExIVHczWEgKLS0tLS1FTkQgUFJJVkFURSBLRVktLS0tLQo="
      "fleet.yaml": "IyBQdWJsaWMga2V5cyBvZiBhbGwgc2VydmVycyBhbmQgYWdlbnRzCnNlcnZlcnM6CiAgZnJhLyo6IFsiMDZBTEp2WXFZL0FGMkEveUc2Mjd6bWkwWXJ4QjYydVJHL01GaGxxZC9NRT0iXQogIGlhZC8qOiBbIlMxL3ZnRUxUVTA5SWVKRlJSbW5XRG9qNWNVd2RtZDRQZ25DUWRBTXhmZ2s9Il0K"
      "redis.conf": "IyBBIHN0b3JlIGZvciB3aW5kcm9zZSwgZm9yIFJlZGlzIDcgb3IgVmFsa2V5LiBNYWRlIGJ5ICJ3aW5kcm9zZSBpbml0Ii4KYmluZCAqIC06OioKCiMgVExTIG9ubHkuIENsaWVudHMgbG9nIGluIHdpdGggYSBwYXNzd29yZC4KcG9ydCAwCnRscy1wb3J0IDYzODAKdGxzLWNlcnQtZmlsZSAiL2V0Yy9yZWRpcy93aW5kcm9zZS5jcnQiCnRscy1rZXktZmlsZSAiL2V0Yy9yZWRpcy93aW5kcm9zZS5rZXkiCnRscy1hdXRoLWNsaWVudHMgbm8KCiMgTm90aGluZyBpcyBzYXZlZDogc2VydmVycyBhbmQgYWdlbnRzIHdyaXRlIHRoZWlyIGVudHJpZXMgYWdhaW4gYWZ0ZXIgYSByZXN0YXJ0LgpzYXZlICIiCmFwcGVuZG9ubHkgbm8KZGJmaWxlbmFtZSB3aW5kcm9zZS5yZGIKCiMgT25lIGFnZW50IGNhbm5vdCBmaWxsIHRoZSBtZW1vcnkuCm1heG1lbW9yeSA1MTJtYgpwcm90by1tYXgtYnVsay1sZW4gMzJtYgptYXhtZW1vcnktY2xpZW50cyAxMjhtYgoKIyBPbmUgdXNlciBmb3IgZWFjaCBtYWNoaW5lLCB3aXRoIHRoZSBTSEEtMjU2IGhhc2ggb2YgaXRzIHBhc3N3b3JkLiAid2luZHJvc2VfYWRtaW4iIGNhbiBvbmx5IGFkZCBhbmQgcmVtb3ZlIHVzZXJzLgp1c2VyIGRlZmF1bHQgb2ZmCnVzZXIgd2luZHJvc2UtZnJhICNhZjhjZmI2MGZkOWJhYmY4ZDMyZTY5MGJhZDBlNjMxNmYzOTVlNjIzMTVhYzI0NDhjYjQ3ZTk2NjJjMTRmYWFhIG9uIHJlc2V0a2V5cyByZXNldGNoYW5uZWxzIC1AYWxsIH53aW5kcm9zZTp7ZGVmYXVsdH06KiAmd2luZHJvc2U6e2RlZmF1bHR9ICtzZXQgK211bHRpICtleGVjICtzY2FuICtwdWJsaXNoICtzdWJzY3JpYmUgK2F1dGggK3NlbGVjdCArcGluZyAraW5mbyArY2xpZW50fHNldG5hbWUgK2NsdXN0ZXJ8c2xvdHMgK2NsdXN0ZXJ8aW5mbyArYXNraW5nICtyZWFkb25seSArZ2V0cmFuZ2UKdXNlciB3aW5kcm9zZS1pYWQgIzFjNTYzOWMxMTEwYzQzYjA4Yjg3MzFkMjE0NWQwMjlmNjcxZGY2ZGQwMzRiYjM5YzliMmNjOTNkNWQ2NTQyNDggb24gcmVzZXRrZXlzIHJlc2V0Y2hhbm5lbHMgLUBhbGwgfndpbmRyb3NlOntkZWZhdWx0fToqICZ3aW5kcm9zZTp7ZGVmYXVsdH0gK3NldCArbXVsdGkgK2V4ZWMgK3NjYW4gK3B1Ymxpc2ggK3N1YnNjcmliZSArYXV0aCArc2VsZWN0ICtwaW5nICtpbmZvICtjbGllbnR8c2V0bmFtZSArY2x1c3RlcnxzbG90cyArY2x1c3RlcnxpbmZvICthc2tpbmcgK3JlYWRvbmx5ICtnZXRyYW5nZQo="
      "redis.password": "LVVFUWVmY3BBakZHNjdJeHJSVVFSZFN2SlRjLXRpancwT0N3OFJIdzU5OAo="
      "store.crt": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJ6akNDQVhXZ0F3SUJBZ0lSQUlUUFNrTGR6ck9qMmgveXlSTE1ETk13Q2dZSUtvWkl6ajBFQXdJd05qRTAKTURJR0ExVUVBeE1yZDJsdVpISnZjMlVnWVhWMGFHOXlhWFI1SURJd01qY3RNREV0TURWVU1UUTZNREU2TlRZdQpPVFkwV2pBZUZ3MHlOekF4TURReE5EQXhOVFphRncwek56QXhNRFV3TWpBeE5UWmFNQjR4SERBYUJnTlZCQU1UCkUyZHpiR0l0ZDJsdVpISnZjMlV0YzNSdmNtVXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBVHQKckRlbExKcWpYSDJBN0ZWbG9lYUZ0aVllenlBOTB3cHlqanVTb09pYmdVWTQrN3ZJam9uc0VISXB3emdDT3RNbAppUkN1V1drOGdRTGVkSTh2aTExYm8zd3dlakFNQmdOVkhSTUJBZjhFQWpBQU1BNEdBMVVkRHdFQi93UUVBd0lICmdEQVRCZ05WSFNVRUREQUtCZ2dyQmdFRkJRY0RBVEFmQmdOVkhTTUVHREFXZ0JUNDc3cGFnS2s2TndPN2hBRkwKNVhkZHViL0JRREFrQmdOVkhSRUVIVEFiZ2hObmMyeGlMWGRwYm1SeWIzTmxMWE4wYjNKbGh3VEdNMlExTUFvRwpDQ3FHU000OUJBTUNBMGNBTUVRQ0lIOTRwVUdibS9QV29DSWx1cGdsbFZOSG5XbVQ1MlpocEswY1gzcmhkOFkxCkFpQTZPd3VIRHhMZDh2MDZ5YURNQXhvQjFIYWlRR0VzbTBvS2tPWDVIMnlwK1E9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
      "store.key": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEJHMHdhd0lCQVFRZ1g4N01SVy9UZnlod3RJT20KU1NaVWQ4LzUzMi9zQnFaMTBoNWhuNkxFMGJtaFJBTkNBQVR0ckRlbExKcWpYSDJBN0ZWbG9lYUZ0aVllenlBOQowd3B5amp1U29PaWJnVVk0Kzd2SWpvbnNFSElwd3pnQ090TWxpUkN1V1drOGdRTGVkSTh2aTExYgotLS0tLUVORCBQUklWQVRFIEtFWS0tLS0tCg=="
      "token": "bW90eHg4VGxfMzlldkV2aU5SRnBqWS0xUkhFdEFpT0N1OF9NRk4zaEVzUQo="
      "tokens.yaml": "IyBUb2tlbnMgb2YgdGhlIGNvbnRyb2wgQVBJLCBieSB0aGVpciBoYXNoZXMuIE1hZGUgYnkgIndpbmRyb3NlIGtleXMgdG9rZW4iCmFkbWluOgogIHJvbGU6IGFkbWluaXN0ZXIKICBzaGEyNTY6IDNhYTUyNTcwNGJhYjM0ZmM0ZTY4ZDcwYTgyOTU1MDA0ZDg0OGY1YjM5MDVhYWMwNWYxNTczN2M0YWQ5MmJhOWMKY29udHJvbGxlci1mcmE6CiAgcm9sZTogcmVnaXN0ZXIKICBzaXRlczoKICAgIC0gZnJhCiAgc2hhMjU2OiA5MzYzYjM2NTE3YzAwMGVjYWMyNjExNTcwZmUwNzQ3MTlhMjBlMGIwOWMyMDJiMTYyZGFmY2U0MDQ3YTRiZmI0CmNvbnRyb2xsZXItaWFkOgogIHJvbGU6IHJlZ2lzdGVyCiAgc2l0ZXM6CiAgICAtIGlhZAogIHNoYTI1NjogZTg5ZGJmMTFkNDVjZjBmOGQ5NDAwNjBkNTY4MzcwMjZhMDNiNjA1MGVkNjY4YTY3NWI3ZWE2N2VlZjljZDU0ZQo="
  clusters/iad/sync.json: |
    {"files":"225975a006fbcbb868a3a815519c3474","receivers":[]}
  clusters/iad/values.yaml: |
    # The values of the cluster iad. "windrose fleet sync" rewrites zones and fleet.checksum, and health.stores and the
    # shared receivers in the configuration. All else is yours to edit; the chart's values.yaml lists more.
    fullnameOverride: gslb-windrose
    image: { repository: "registry.example.com/windrose", tag: "" }
    fleet: { secret: gslb-windrose, checksum: "c6243e86cd9d8bcef71b19448f33edf2" }
    replicas: 2
    # Without a request, the name server would get the least CPU on a busy node.
    resources: { requests: { cpu: 250m, memory: 192Mi } }
    env: [ { name: WINDROSE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } } ]
    listen: "0.0.0.0:53"
    metrics: "0.0.0.0:9153"
    service: { loadBalancerIP: 198.51.100.53 }
    # If your load balancer cannot share an address, give the store another one, and run "windrose fleet sync".
    store: { enabled: true, service: { loadBalancerIP: 198.51.100.53 } }
    controller:
      enabled: true
      site: "iad"
      api: [ "https://gslb-windrose-control:8053" ]
      secret: gslb-windrose
      privateCA: true
    configuration: |
      # The settings of this cluster's name servers. Sites, checks, services and zones are in gslb/gslb.yaml.
      include: gslb.yaml

      server:
        # One thread uses the CPU that the pod requests. The default is one for each core of the node.
        udp_threads: 1
        # kube-proxy sends known UDP flows to a stopping pod until its readiness probe has failed, which takes 12 s. Keep this from 15 s to 29 s.
        stop_delay: 20s
        # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
        check_ds: 5m
        # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
        check_name_servers: on

      control:
        listen: [127.0.0.1:8053, "0.0.0.0:8443"]
        cert_file: api.crt
        key_file: api.key
        tokens: tokens.yaml

      health:
        vantage: iad
        keys: fleet.yaml
        signing_key: fleet.key
        stores: [
          { url: "rediss://192.0.2.53:6380", username: windrose-iad, password_file: redis.password, ca_file: ca.crt },
          { url: "rediss://gslb-windrose-store:6380", username: windrose-iad, password_file: redis.password, ca_file: ca.crt }]
    zones:
      # Copies of the files in gslb/. Edit them there.
      clusters.example.zone: |
        ; The static records of clusters.example. The steered names are in gslb.yaml.
        $TTL 1h
        @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
        @ IN NS ns1
        @ IN NS ns2
        ns1 IN A 192.0.2.53
        ns2 IN A 198.51.100.53
      gslb.yaml: |
        # Made by "windrose init". The settings of all clusters, without any secret. Keep gslb/ in git.
        # After a change: windrose fleet sync, then helm upgrade in each cluster.

        health:
          # Each place with a server or an agent has one vote on what is healthy.
          vantages: { fra: {}, iad: {} }

        sites:
          fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
          iad: { title: Dulles, at: [38.94, -77.46], country: US }

        # For all checks, also those of teams.
        check_defaults:
          # A check that sets one of these keys still inherits the others.
          inherit: per_key
          # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
          interval: 5s
          fast_interval: 1s
          down_after: 2s
          keep_connection: 10m
          # Clients also leave a pool that stays up, but fails a steady share of its probes.
          when_unreliable: avoid
          vantages: all

        checks:
          # Any answer of the ingress below 500 passes, so an application needs no health page, and its Ingress and its certificate need not
          # have the name in this zone. The controller reports whether it has a ready pod.
          app: { type: https, path: /, expect: { status: "200-499" }, tls: { verify: off } }

        # The controllers fill the pools. Failover follows their order.
        services:
          nearest:
            policy: nearest
            checks: [app]
            pools: { fra: [], iad: [] }
          failover:
            policy: failover
            checks: [app]
            pools: { fra: [], iad: [] }

        zones:
          clusters.example:
            records: clusters.example.zone
            # An annotation may create these names.
            templates: { "*": nearest, "*.failover": failover }
  clusters/operator/admin.token: |
    0jJxRUoua1CoZqXYELlgwvg2SuRvA0PGzFgILpwbc1U
  clusters/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsDCCAVWgAwIBAgIQFRpIFK2Fp0JKapMi39PZLTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Ni45
    NjRaMB4XDTI3MDEwNDE0MDE1NloXDTM3MDEwNTAyMDE1NlowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTYuOTY0WjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABEmchdAK4loBT3hcTvRQ2TtSUreLoSJBVZz8
    zrkQfPkl0h/LG2/NLJ5Hg+v77x1sulXMh+zhzXeplVMkGy7hXu+jRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBT477pagKk6
    NwO7hAFL5Xddub/BQDAKBggqhkjOPQQDAgNJADBGAiEAwACAeWnqVcmyNmyNhoab
    DCLsOHsLlxWvPaF9rhchup8CIQDZ8UN7nYo2nQWhyeVNInL7H1xRLMDD8kWMs58o
    KEXWcQ==
    -----END CERTIFICATE-----
  clusters/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg6G8zMj/O6oxWCA37
    T3IbDy4/ffX5qkIUugWYMmxWRZGhRANCAARJnIXQCuJaAU94XE70UNk7UlK3i6Ei
    QVWc/M65EHz5JdIfyxtvzSyeR4Pr++8dbLpVzIfs4c13qZVTJBsu4V7v
    -----END PRIVATE KEY-----
  clusters/operator/clusters.yaml: |
    # The clusters and agents of the fleet. "windrose fleet add" rewrites this file.
    zone: clusters.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], store: true }
    agents: []
  clusters/shared/receivers.yaml: |
    # The receivers of all servers. A file that one names, such as its url_file, belongs in this folder.
    # After a change: windrose fleet sync
    notify:
  clusters/shared/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 3aa525704bab34fc4e68d70a82955004d848f5b3905aac05f15737c4ad92ba9c
  firm/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["4iznxp+6v86jamuCzlXMbNk9GNDjlcehhtmhkv6zPB8="]
      iad/ns2: ["CsEIOnptiUHr9blTzoXHtGBCpV1z11UH7W0bc9wglFc="]
  firm/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIN/srmvmoMBYm058fhLrXLJfmGVQRlI1jB+nH18IPwfK
    -----END PRIVATE KEY-----
  firm/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEILLW39oXr2bGq+Pet1mMHKtYH6K7qkF3qfOd1sf2//pE
    -----END PRIVATE KEY-----
  firm/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    cart-ci:
      role: administer
      team: cart
      sha256: b3fd482fcc835148c98867bd54ccb7ee4f7f41c5cc333bee8fe83d55bc12b317
    local:
      role: operate
      sites:
        - sin
      services:
        - wiki
      sha256: c3f4e15828d733f07aa4ee3b6494dd19dc49c50735ed4a9e9b7dee8b02099a65
    platform:
      role: administer
      sha256: 488e495fa93f289938876f0732a7b5cb6e14e2790bc2056a808576547bee9bb9
  forms/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["KJSq3vQVQhiMJkeIxxeTCal8mQ3uZD4IsUct1y7Q+tg="]
      iad/ns2: ["I2L+QU31eTyZ9MZG9RxQu0kJBlYQj37g/Uj1QQY93oQ="]
  forms/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIA10HEPWD96jjd8ceWKGkqjPrWcb/3lXmE0ZujiYZHzR
    -----END PRIVATE KEY-----
  forms/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIO3dR3Xb8Pk5d/wReMkaWoCYrox1rcWQho18NhB+u9MU
    -----END PRIVATE KEY-----
  kept/.gitignore: |
    # The secrets and the machines of windrose. Only gslb/ belongs in git: back the rest up elsewhere.
    /operator/
    /shared/
    /*/windrose/
    /*/redis/
    /*/windrose-agent
    /*/sync.json
    *.token
    *.key
    *.private
    *.pem
    *.password
    /windrose*.deb
    /windrose*.tar.gz
  kept/NEXT-STEPS.txt: |
    1. On ns1 and ns2, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.
       If your checks use files, copy them to the --local-dir of agent-sin.

    2. Set up ns1, ns2 and agent-sin.
       Put windrose's Debian package into this folder as windrose.deb. After an edit of gslb/ or shared/, run "windrose fleet sync --folder-only".
       Each machine gets only its own folder:
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'
         scp -r windrose.deb agent-sin root@agent-sin:
         ssh root@agent-sin 'apt install -y ./windrose.deb && windrose setup agent-sin && rm -r agent-sin'

    3. Wait until ns1, ns2 and agent-sin work.

    4. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    5. Add these records to the parent of kept.example, unless it has them:
         kept.example. 300 IN NS ns1.kept.example.
         kept.example. 300 IN NS ns2.kept.example.
         ns1.kept.example. 300 IN A 192.0.2.53
         ns2.kept.example. 300 IN A 198.51.100.53

    6. Before you send real traffic, apply gslb/ if you have edited it. Then check the delegation, and ask each server:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053

    7. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml

    This command does steps 2 and 3 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  kept/agent-sin/windrose-agent: |
    # For /etc/default/windrose-agent
    OPTIONS="--vantage sin --store rediss://192.0.2.53:6380 --store rediss://198.51.100.53:6380 --ca-file /etc/windrose/ca.crt --keys /etc/windrose/fleet.yaml --name agent --username windrose-agent-sin --password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"
  kept/agent-sin/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQNZM8NXAew6rvMJ9ilIKE5zAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTkuMDE2WjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABGoezMP7Xzk1SB/fqJ6cx6TOE5Wi8c69AOA3
    SvekwPuLD3lcN+EQbut3tPfT23bijh4+gV7eIWJJ5iBh4nNJcWKjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBTHu+QNmbBP
    hpkHwAsHeHcjr0ImjDAKBggqhkjOPQQDAgNIADBFAiEA2QfzB3I+vkYZchEo+7KI
    pu8W1ZquqqLRBzAEfGQMV+ACIDyVfmd2bGoBsen0G6w1croO0sXXjAN25BBf0Lmb
    q3oL
    -----END CERTIFICATE-----
  kept/agent-sin/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJ1aoQRdVsiDc9+rCPVuEvl34zaqtEbArQSwf+WSS6Qs
    -----END PRIVATE KEY-----
  kept/agent-sin/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["yso1PkCmC7R453KTmvYBoHJzjBZKkRz6/6ul5cBDylQ="]
      iad/ns2: ["fOrAYtooAP33VwNO9IhmRUUS7Pnk6pFZHtXMQs3ky/0="]
    agents:
      sin/agent: ["VMPXlMzIlxzSreGwHiKFcdmkypmw+5NfWIwBbJQnyVA="]
  kept/agent-sin/windrose/redis.password: |
    IxPK5jhr_pRVRMYYcZR40lS0gMkYLorOKi125bSDwQ0
  kept/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/gslb/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns1/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 192.0.2.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #fddc81b321aa3c551d2cdc2043b4d710cc03cfd6b394486e8804fa1833b854ba on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #720db472e0d6ffc663987cff2328eae11333411f6e6425ffc548744bb564c6a2 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #138752e9ee42132fdba6d1a52ffb26cc9eb862049e325d5c07de73d08d1138fe on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #9d143ae4ee91607cad65c83bb1c03fb9faf334e153c8720bb68a5c36edf27436 on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns1/redis/windrose-admin.password: |
    HWrd9SnA5yxlv2LJaA8i23K1DICMVtn7vqr6cDI2F2k
  kept/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBujCCAWGgAwIBAgIQa3CzNnhlaTeSfaFMbVcGgjAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowDjEMMAoGA1UEAxMD
    bnMxMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEUnca29wj+ADFz7X3AvMrKNAh
    VabSn4hRt1PyQslr/ALp2Xa/KK+iHt2UBBILACcTAzGjlZkz5/fmPJVmc6JNOaN5
    MHcwDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYB
    BQUHAwEwHwYDVR0jBBgwFoAUx7vkDZmwT4aZB8ALB3h3I69CJowwIQYDVR0RBBow
    GIIQbnMxLmtlcHQuZXhhbXBsZYcEwAACNTAKBggqhkjOPQQDAgNHADBEAiADnX6x
    n1dVoQLQD0vrjdlZklU5mbkRka/2U7H51wY3zwIgXVkhfqclsLxaNxTQj29MjmFr
    nrDGqsfMc+/mNMpM9iM=
    -----END CERTIFICATE-----
  kept/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg5M2mAHRTg+4f7tgC
    Rivx/ZXHL1Uf+raA3uCmrVTyWT2hRANCAARSdxrb3CP4AMXPtfcC8yso0CFVptKf
    iFG3U/JCyWv8AunZdr8or6Ie3ZQEEgsAJxMDMaOVmTPn9+Y8lWZzok05
    -----END PRIVATE KEY-----
  kept/ns1/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "3d48ee12dbef4724926d4691f9e060226896cd23fd7f25c69412987944c84b24",
        "shared/notify.url": "53e9f3ada81b62838da798615eaa8599791d5829517afefb6756e78fbd93b386",
        "gslb/gslb.yaml": "3120faf44dc4791dd569a58cee037662d5e111ca8a36dcd1ba803a9a43bb9843",
        "gslb/kept.example.zone": "bf1ddbceda33b2cbad9c3cfc6aa31666033b3804100730796ea47068718840f6"
      },
      "earlier": [
        "562e5d4dec7215c8c2876321d288553cbbadba644116c6c46ddd693d66c6466e"
      ],
      "receivers": [
        "eab4721fb659c93d"
      ]
    }
  kept/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQNZM8NXAew6rvMJ9ilIKE5zAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTkuMDE2WjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABGoezMP7Xzk1SB/fqJ6cx6TOE5Wi8c69AOA3
    SvekwPuLD3lcN+EQbut3tPfT23bijh4+gV7eIWJJ5iBh4nNJcWKjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBTHu+QNmbBP
    hpkHwAsHeHcjr0ImjDAKBggqhkjOPQQDAgNIADBFAiEA2QfzB3I+vkYZchEo+7KI
    pu8W1ZquqqLRBzAEfGQMV+ACIDyVfmd2bGoBsen0G6w1croO0sXXjAN25BBf0Lmb
    q3oL
    -----END CERTIFICATE-----
  kept/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEILjdwl8ECm+whTw6QX32+frnOgIDa5k2BtVx8h9I3aN+
    -----END PRIVATE KEY-----
  kept/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["yso1PkCmC7R453KTmvYBoHJzjBZKkRz6/6ul5cBDylQ="]
      iad/ns2: ["fOrAYtooAP33VwNO9IhmRUUS7Pnk6pFZHtXMQs3ky/0="]
    agents:
      sin/agent: ["VMPXlMzIlxzSreGwHiKFcdmkypmw+5NfWIwBbJQnyVA="]
  kept/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/ns1/windrose/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns1/windrose/notify.url: |
    http://127.0.0.1:1
  kept/ns1/windrose/ns1.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBuzCCAWKgAwIBAgIRAOKypn5jB0J0Mx062iDVfRMwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTku
    MDE2WjAeFw0yNzAxMDQxMzU4NTlaFw0zNzAxMDUwMTU4NTlaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBmzaNVNmZ7t38ggWMx5wCoy
    knQ8O89bWPRXK0e+t0t+gf9Xqzag3eWvC6ZjVIkXoD/+aCsDiY1MQnWuTLRdEt6j
    eTB3MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFMe75A2ZsE+GmQfACwd4dyOvQiaMMCEGA1UdEQQa
    MBiCEG5zMS5rZXB0LmV4YW1wbGWHBMAAAjUwCgYIKoZIzj0EAwIDRwAwRAIgFMmq
    JiT57kLzyjUrRO4t24JPtV3brgPDil7Lj4jLvV4CIEPXTU7nWgR2H8Oyo8dTXhBK
    XAzGV9BXzp4h77g3g8Ce
    -----END CERTIFICATE-----
  kept/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgYi1cT1RMDHt4UVBF
    wGkX1u+SZYdYsyBsgNNPcz3iE5uhRANCAAQZs2jVTZme7d/IIFjMecAqMpJ0PDvP
    W1j0VytHvrdLfoH/V6s2oN3lrwumY1SJF6A//mgrA4mNTEJ1rky0XRLe
    -----END PRIVATE KEY-----
  kept/ns1/windrose/redis.password: |
    CeVUIL9h3CbOk2vAztSULas8kw5Vu9aiTbZEYnW4A9w
  kept/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 77a3f309fd5e69a585fde48f0de9a991e53e0c4983ec9c358ebefa0570d6e3dc
  kept/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [192.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # Also compares the parent's records with the zone's, and queries each name server. Behind NAT, delete this key.
      check_delegation: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 192.0.2.53:8053]
      cert_file: ns1.crt
      key_file: ns1.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 192.0.2.53:9153

    health:
      name: ns1
      vantage: fra
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }

    notify:
      - { url_file: notify.url, format: json, problems: ticket, page_after: 15s }
  kept/ns2/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 198.51.100.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #ee739c3beefd14395e90bc056d1d66cd66d8810c1b06f0eeb0da1c1c5f2564e7 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #720db472e0d6ffc663987cff2328eae11333411f6e6425ffc548744bb564c6a2 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #138752e9ee42132fdba6d1a52ffb26cc9eb862049e325d5c07de73d08d1138fe on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #9d143ae4ee91607cad65c83bb1c03fb9faf334e153c8720bb68a5c36edf27436 on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
  kept/ns2/redis/windrose-admin.password: |
    f-L6fwHLIHYJj0UKwVDQn1zx5rbVIBumFElexHobH6k
  kept/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBuzCCAWGgAwIBAgIQRQQklXEMupuRgC0z8hhiezAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowDjEMMAoGA1UEAxMD
    bnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE86e1PqplVZD04qYD8ZiQg2YH
    KYazqT7v5bfraC9l4fR2ZWWEqa1KAdDoFsugNxEDM+zA0M5jBsdiEEjulIyxD6N5
    MHcwDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYB
    BQUHAwEwHwYDVR0jBBgwFoAUx7vkDZmwT4aZB8ALB3h3I69CJowwIQYDVR0RBBow
    GIIQbnMyLmtlcHQuZXhhbXBsZYcExjNkNTAKBggqhkjOPQQDAgNIADBFAiEA2kZU
    MsgHvQ9wdtF1EQS2OCPUlqHsxeSSsCUHN+Q9NoQCIBanMpmEiYi8Ij/SMbsy526U
    VARnxWXStJIfBnXf9bE1
    -----END CERTIFICATE-----
  kept/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgrycG6X5iJlz+3Q7i
    4u7JGrikLC1m+k56PNgPkez4UWahRANCAATzp7U+qmVVkPTipgPxmJCDZgcphrOp
    Pu/lt+toL2Xh9HZlZYSprUoB0OgWy6A3EQMz7MDQzmMGx2IQSO6UjLEP
    -----END PRIVATE KEY-----
  kept/ns2/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "3d48ee12dbef4724926d4691f9e060226896cd23fd7f25c69412987944c84b24",
        "shared/notify.url": "53e9f3ada81b62838da798615eaa8599791d5829517afefb6756e78fbd93b386",
        "gslb/gslb.yaml": "3120faf44dc4791dd569a58cee037662d5e111ca8a36dcd1ba803a9a43bb9843",
        "gslb/kept.example.zone": "bf1ddbceda33b2cbad9c3cfc6aa31666033b3804100730796ea47068718840f6"
      },
      "earlier": [
        "7f2fe9a564b0bdf79b1a40b75852eab01b9da338fb2e125f36075129345ba3cc"
      ],
      "receivers": [
        "eab4721fb659c93d"
      ]
    }
  kept/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQNZM8NXAew6rvMJ9ilIKE5zAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTkuMDE2WjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABGoezMP7Xzk1SB/fqJ6cx6TOE5Wi8c69AOA3
    SvekwPuLD3lcN+EQbut3tPfT23bijh4+gV7eIWJJ5iBh4nNJcWKjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBTHu+QNmbBP
    hpkHwAsHeHcjr0ImjDAKBggqhkjOPQQDAgNIADBFAiEA2QfzB3I+vkYZchEo+7KI
    pu8W1ZquqqLRBzAEfGQMV+ACIDyVfmd2bGoBsen0G6w1croO0sXXjAN25BBf0Lmb
    q3oL
    -----END CERTIFICATE-----
  kept/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJSzkSuBG5qEaL+RyZ+PV1qql7tVRRVJLxK2O8oG8APn
    -----END PRIVATE KEY-----
  kept/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["yso1PkCmC7R453KTmvYBoHJzjBZKkRz6/6ul5cBDylQ="]
      iad/ns2: ["fOrAYtooAP33VwNO9IhmRUUS7Pnk6pFZHtXMQs3ky/0="]
    agents:
      sin/agent: ["VMPXlMzIlxzSreGwHiKFcdmkypmw+5NfWIwBbJQnyVA="]
  kept/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, sin: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      kept.example:
        records: kept.example.zone
        steer: { www: web }
  kept/ns2/windrose/kept.example.zone: |
    ; The static records of kept.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  kept/ns2/windrose/notify.url: |
    http://127.0.0.1:1
  kept/ns2/windrose/ns2.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBvTCCAWKgAwIBAgIRAObCWFeWfBkWQJF3GIUx9uswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTku
    MDE2WjAeFw0yNzAxMDQxMzU4NTlaFw0zNzAxMDUwMTU4NTlaMA4xDDAKBgNVBAMT
    A25zMjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABPjaZuvPMxYJKg3t06eJ+ilJ
    MuN7qq9ph0eTRvF2qxSsIExzOHp36vEgOcYSowMLQLljEaYe/TcTpx2UBC6AUPSj
    eTB3MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFMe75A2ZsE+GmQfACwd4dyOvQiaMMCEGA1UdEQQa
    MBiCEG5zMi5rZXB0LmV4YW1wbGWHBMYzZDUwCgYIKoZIzj0EAwIDSQAwRgIhAMda
    rjuh2yjIj15Liw/yhdMXf0iECRLLCIBL1IYuetkMAiEAgftE7QIfOyyYjtCdEkVg
    Dzkcbx4LtFVGNdB5u+DhKLw=
    -----END CERTIFICATE-----
  kept/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgTRrYNUKZT7WkDp0+
    dSZgNaXEgDfOPhGi/dIEtNNU4HShRANCAAT42mbrzzMWCSoN7dOnifopSTLje6qv
    aYdHk0bxdqsUrCBMczh6d+rxIDnGEqMDC0C5YxGmHv03E6cdlAQugFD0
    -----END PRIVATE KEY-----
  kept/ns2/windrose/redis.password: |
    f7zPoC8_thUQM7_o432mB9Csg4dFT7czLYWqMlcS7qc
  kept/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 77a3f309fd5e69a585fde48f0de9a991e53e0c4983ec9c358ebefa0570d6e3dc
  kept/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [198.51.100.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # Also compares the parent's records with the zone's, and queries each name server. Behind NAT, delete this key.
      check_delegation: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 198.51.100.53:8053]
      cert_file: ns2.crt
      key_file: ns2.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 198.51.100.53:9153

    health:
      name: ns2
      vantage: iad
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }

    notify:
      - { url_file: notify.url, format: json, problems: ticket, page_after: 15s }
  kept/operator/admin.token: |
    uGY21vbtvNFIWFtRJfl6SvBMA9kTejL_ltucb3wDAEw
  kept/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQNZM8NXAew6rvMJ9ilIKE5zAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxMzo1ODo1OS4w
    MTZaMB4XDTI3MDEwNDEzNTg1OVoXDTM3MDEwNTAxNTg1OVowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTM6NTg6NTkuMDE2WjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABGoezMP7Xzk1SB/fqJ6cx6TOE5Wi8c69AOA3
    SvekwPuLD3lcN+EQbut3tPfT23bijh4+gV7eIWJJ5iBh4nNJcWKjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBTHu+QNmbBP
    hpkHwAsHeHcjr0ImjDAKBggqhkjOPQQDAgNIADBFAiEA2QfzB3I+vkYZchEo+7KI
    pu8W1ZquqqLRBzAEfGQMV+ACIDyVfmd2bGoBsen0G6w1croO0sXXjAN25BBf0Lmb
    q3oL
    -----END CERTIFICATE-----
  kept/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgqcLLv+Tq3ZcJXtT1
    aRREL7uIUEOk0T20hS+izdl3AVmhRANCAARqHszD+185NUgf36ienMekzhOVovHO
    vQDgN0r3pMD7iw95XDfhEG7rd7T309t24o4ePoFe3iFiSeYgYeJzSXFi
    -----END PRIVATE KEY-----
  kept/operator/members.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: kept.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], store: true }
    agents: [sin]
  kept/shared/notify.url: |
    http://127.0.0.1:1
  kept/shared/receivers.yaml: |
    # The receivers of all servers. A file that one names, such as its url_file, belongs in this folder.
    # After a change: windrose fleet sync
    notify:
      - { url_file: notify.url, format: json, problems: ticket, page_after: 15s }
  kept/shared/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 77a3f309fd5e69a585fde48f0de9a991e53e0c4983ec9c358ebefa0570d6e3dc
  keys/agent-sin-probe-1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIN/G7KtyvkkM2wgqY2JR2oRYjhSiDEAT9n8IP7++nh6n
    -----END PRIVATE KEY-----
  keys/dnssec/Kgslb.example.+013+16750.key: |
    ; This is a key-signing key, keyid 16750, for gslb.example.
    ; Created: 20270105135719
    ; Publish: 20270104135719
    ; Activate: 20270104135719
    gslb.example. IN DNSKEY 257 3 13 TAWSbYTATOdFbaqTm4O9hk46ht3ktzy/dnu4dFMZlqeX5IAjjg0Q+fDCUMOtXhv+zVuHXM5Q097M3QgCifUdSw==
  keys/dnssec/Kgslb.example.+013+16750.private: |
    Private-key-format: v1.3
    Algorithm: 13 (ECDSAP256SHA256)
    PrivateKey: He3AL8NmnyhfNY5MK2O57A+JOqYDuCEfiIHJYzsl5BM=
    Created: 20270105135719
    Publish: 20270104135719
    Activate: 20270104135719
  keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["e32gk2nySupVf4Inx3h1d8gVJH2E8KowXNj8ngRX5QY="]
      iad/ns2: ["l2U82uW+IQl1Z04NyaTkbTohgz6KdJv1HDFVkzLyYHs="]
    agents:
      sin/probe-1: ["vEGNFGi+hqBar/4fh1Xo6QV5Y3NtCFwEGdSApfgrWgg="]
  keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFi5C/UZRlkwH2it1OpaePHRD7Qd1gBgUbGNR1Kxc28L
    -----END PRIVATE KEY-----
  keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIDCWUlDFEQodKdru+9X2BgJ/fzK8XB0MZ8RGHLbhXcEY
    -----END PRIVATE KEY-----
  keys/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    grafana:
      role: read
      sha256: fdb3ecbea75c695e393cf1300c4027f89dd6b2a852e60a07e3d285778a1b7362
    alice:
      role: operate
      sha256: ad4f55e343352dd89cab14b50eeb652457a36f75e5c7fd8167837640e86e056a
    batch:
      role: push
      check: heartbeat
      sha256: f0ed0860181690f58b79b6528fb0c7a4deedaf624f0a5a8339a2ceb5874a9f8b
  meter/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["LdJhK6iBXQBfLKOGnA07Jz2O2eC6NK1nHPDkcre5SuM="]
      iad/ns2: ["Fht3Xt/WknSQwN++dHzCfL5Z6T/fxKEYi+sFXuaJnP4="]
  meter/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIHSMYikRXNHKBQq6+3P3ZeKYYMJ3yvwVFI6KWdOV+4LG
    -----END PRIVATE KEY-----
  meter/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJIJ4wtlHwb+RBrqJGHxduKD8yYvYm3hYmP4vDy2y1cs
    -----END PRIVATE KEY-----
  meter/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    ci:
      role: administer
      sha256: 8409277a5a60699b7c7f0ca7ac575e7299e334754abe4edd167c935cf107a84d
  next/.windrose-base/.gitignore: |
    *
  next/.windrose-base/base.json: |
    {"server":"fra/ns1","rollout":{"id":"dac8e2faee","generation":3,"content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a"}}
  next/shop.zone: |
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "third revision"
  old/.windrose-base/.gitignore: |
    *
  old/.windrose-base/base.json: |
    {"server":"fra/ns1","rollout":{"id":"5679ba1f2e","generation":2,"content":"fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766"}}
  old/gslb.yaml: |
    include: [windows.yaml, spaces.yaml, marked.yaml]
    geo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [sin], comment: office }] }
    health: { ramp: { step: 30s }, hold_down: 10s }
  pay/.windrose-base/.gitignore: |
    *
  pay/.windrose-base/base.json: |
    {"server":"fra/ns1","team":"pay","rollout":{"id":"14ac9abaea","generation":1,"content":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496"}}
  sharing/.gitignore: |
    # The secrets and the machines of windrose. Only gslb/ belongs in git: back the rest up elsewhere.
    /operator/
    /shared/
    /*/windrose/
    /*/redis/
    /*/windrose-agent
    /*/sync.json
    *.token
    *.key
    *.private
    *.pem
    *.password
    /windrose*.deb
    /windrose*.tar.gz
  sharing/NEXT-STEPS.txt: |
    1. On ns1 and ns2, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.

    2. Set up ns1 and ns2.
       Put windrose's Debian package into this folder as windrose.deb. After an edit of gslb/ or shared/, run "windrose fleet sync --folder-only".
       Each machine gets only its own folder:
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'

    3. Wait until ns1 and ns2 work.

    4. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    5. Add these records to the parent of shared.example, unless it has them:
         shared.example. 300 IN NS ns1.shared.example.
         shared.example. 300 IN NS ns2.shared.example.
         ns1.shared.example. 300 IN A 192.0.2.53
         ns2.shared.example. 300 IN A 198.51.100.53

    6. Before you send real traffic, apply gslb/ if you have edited it. Then check the delegation, and ask each server:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053

    7. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml

    This command does steps 2 and 3 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  sharing/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      shared.example:
        records: shared.example.zone
        steer: { www: web }
  sharing/gslb/shared.example.zone: |
    ; The static records of shared.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  sharing/ns1/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 192.0.2.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #fa0b39697501a2893043102df0e3cde4972241605456db299572caa3b0b5bc2e on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #a2ed555cb95a1ccb52f3985a99cdfa55f01bcffa2406b5dd3276df38d6bcede1 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #345a866c8c9a4ae56882929acf0be74d134315f133396d3fc07a604cd0e0f94a on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  sharing/ns1/redis/windrose-admin.password: |
    JJ06gC8UCOdSaxPM8hgXDAiJ1PD22x0VCl7cl1u9CZw
  sharing/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBvzCCAWSgAwIBAgIRAKo55HdwH2MZAAcrXaOO/rswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTIu
    MjQzWjAeFw0yNzAxMDQxNDAxNTJaFw0zNzAxMDUwMjAxNTJaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABJOor3ZdKGyFIbfVfGfXA/2E
    odVdr5fhKnoQ0ykD6gOh9i7vs4pNtJyTaLHz5GHtB1rzeQkEHKlhOMqhjoB48lej
    ezB5MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFCxSm4Fwms+kyz6rVZSt+OGGIXoVMCMGA1UdEQQc
    MBqCEm5zMS5zaGFyZWQuZXhhbXBsZYcEwAACNTAKBggqhkjOPQQDAgNJADBGAiEA
    jU88eTAWbyZcm1lW8DtyOlv2HosAd3wE6hNwlOm6UDcCIQDsU8+mD5CeqhbIlGwY
    n+pbxD4W7mr6EPgSOFtB4B7MRw==
    -----END CERTIFICATE-----
  sharing/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgzv3AnVNz2jMDM0rR
    hrHmDFkxQ8hVN7n63CgC/MchA3ehRANCAASTqK92XShshSG31Xxn1wP9hKHVXa+X
    4Sp6ENMpA+oDofYu77OKTbSck2ix8+Rh7Qda83kJBBypYTjKoY6AePJX
    -----END PRIVATE KEY-----
  sharing/ns1/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "69121504f960b777fbf540c1fbad5be5ac8c82ce372ca2b34a50d7a421732ca5",
        "gslb/gslb.yaml": "ae15a835941233d344069f37b9a272ef032e7b89da284204b2e636fb32dd370e",
        "gslb/shared.example.zone": "c155cdc38b08e32e2e28fa5d9e18d91fd68e7172621ea136a5bf4dea80159173"
      },
      "earlier": [],
      "receivers": []
    }
  sharing/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQFEztHaYW3eWiYgAq4hx9PTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Mi4y
    NDNaMB4XDTI3MDEwNDE0MDE1MloXDTM3MDEwNTAyMDE1MlowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTIuMjQzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABCSDtVECuwqK+IDWpOkysJlDCikWcGeGdyeS
    adeT6O+fVPzRBnIsZy/RExaI0+UNp4KuLaJrbJRXh476kXCi19mjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBQsUpuBcJrP
    pMs+q1WUrfjhhiF6FTAKBggqhkjOPQQDAgNIADBFAiEA3S7jrJ1a2/94ouxmHEk2
    Iu85lmX9Gb5FkrdT7Ud4rzoCIF0s01agOO6Mn0IEf/VfuF3vKxcYEzHet4rnZUAD
    zHN/
    -----END CERTIFICATE-----
  sharing/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIH7C+NTbV0ofyi4c6yEjlNZlfkze3DVdhY4Kn7jR19Dl
    -----END PRIVATE KEY-----
  sharing/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["yxyC1wN11+Yx7LnI1qcnYqpNK51UtcbG+7jn9AId/78="]
      iad/ns2: ["PLRJDVLipWreoK9f3seFFy9FUnDpCUydP14oXrGFwx8="]
  sharing/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      shared.example:
        records: shared.example.zone
        steer: { www: web }
  sharing/ns1/windrose/ns1.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBvTCCAWOgAwIBAgIQAdIuybqbHyjt9MqBcd2P5jAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Mi4y
    NDNaMB4XDTI3MDEwNDE0MDE1MloXDTM3MDEwNTAyMDE1MlowDjEMMAoGA1UEAxMD
    bnMxMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEkepAXMYAI2ymr5BNxHqZIKCM
    GcvPTmUbQQtlRAtiDEWoZ5ImUi4c9jXzNdew2lW1oF5p9EC4RD+Q3Pj7vDcWkqN7
    MHkwDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYB
    BQUHAwEwHwYDVR0jBBgwFoAULFKbgXCaz6TLPqtVlK344YYhehUwIwYDVR0RBBww
    GoISbnMxLnNoYXJlZC5leGFtcGxlhwTAAAI1MAoGCCqGSM49BAMCA0gAMEUCIGfw
    jYOLWNpBqhrtGN229/jqdqjAh8e953RQqagjQB6aAiEAme33Y5J/9qXljzCxd/O4
    9arauijTwA3MGOf/PFfH40w=
    -----END CERTIFICATE-----
  sharing/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgZFrLryc6Ui4LTiV4
    bTMftKP0GYIdK9Y9/GgApFPb9OShRANCAASR6kBcxgAjbKavkE3EepkgoIwZy89O
    ZRtBC2VEC2IMRahnkiZSLhz2NfM117DaVbWgXmn0QLhEP5Dc+Pu8NxaS
    -----END PRIVATE KEY-----
  sharing/ns1/windrose/redis.password: |
    4_EEJ63dF3_lQmzgxIBXi9Wo-KBK1rc-6G0vvtQl-ts
  sharing/ns1/windrose/shared.example.zone: |
    ; The static records of shared.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  sharing/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 02907f9e30e96f63cd7d72b35cdbb9c2a5f8a954c7e36cdf33a4635ce0fbd1b0
  sharing/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [192.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # Also compares the parent's records with the zone's, and queries each name server. Behind NAT, delete this key.
      check_delegation: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 192.0.2.53:8053]
      cert_file: ns1.crt
      key_file: ns1.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 192.0.2.53:9153

    health:
      name: ns1
      vantage: fra
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
  sharing/ns2/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 198.51.100.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #2e69299dc59652d084b8bae61cc543a13c70438902b030bef0d32331bea3e417 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #a2ed555cb95a1ccb52f3985a99cdfa55f01bcffa2406b5dd3276df38d6bcede1 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #345a866c8c9a4ae56882929acf0be74d134315f133396d3fc07a604cd0e0f94a on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  sharing/ns2/redis/windrose-admin.password: |
    e6ydtIgZ5_P_Epti-rGFAPtVdZdnQWbDFNg9MdCzOlE
  sharing/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBvjCCAWSgAwIBAgIRAMFWn6aFY2ABz7v+/9CkyrAwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTIu
    MjQzWjAeFw0yNzAxMDQxNDAxNTJaFw0zNzAxMDUwMjAxNTJaMA4xDDAKBgNVBAMT
    A25zMjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABADPJmUbJXuVsGqYhNuiZewB
    W/c5CoPog8c3lxnD6PX+G7yYo92mTzkuLtVVwl+a5xl0YrugqQwB0jox6esM44ij
    ezB5MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFCxSm4Fwms+kyz6rVZSt+OGGIXoVMCMGA1UdEQQc
    MBqCEm5zMi5zaGFyZWQuZXhhbXBsZYcExjNkNTAKBggqhkjOPQQDAgNIADBFAiBU
    uCE4m4P2i/T5ezVboUL5vmOAcwYh/Jw7h3kiJ02lVwIhAM9/PG2oykhR4kfv6NuS
    kpvOgr2kzVioNQX6yeQ/HfoA
    -----END CERTIFICATE-----
  sharing/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgBIbPXqPVnQiX5/2h
    yH9+kYr06YqFvjapvH5umGrxnpmhRANCAAQAzyZlGyV7lbBqmITbomXsAVv3OQqD
    6IPHN5cZw+j1/hu8mKPdpk85Li7VVcJfmucZdGK7oKkMAdI6MenrDOOI
    -----END PRIVATE KEY-----
  sharing/ns2/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "69121504f960b777fbf540c1fbad5be5ac8c82ce372ca2b34a50d7a421732ca5",
        "gslb/gslb.yaml": "ae15a835941233d344069f37b9a272ef032e7b89da284204b2e636fb32dd370e",
        "gslb/shared.example.zone": "c155cdc38b08e32e2e28fa5d9e18d91fd68e7172621ea136a5bf4dea80159173"
      },
      "earlier": [],
      "receivers": []
    }
  sharing/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQFEztHaYW3eWiYgAq4hx9PTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Mi4y
    NDNaMB4XDTI3MDEwNDE0MDE1MloXDTM3MDEwNTAyMDE1MlowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTIuMjQzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABCSDtVECuwqK+IDWpOkysJlDCikWcGeGdyeS
    adeT6O+fVPzRBnIsZy/RExaI0+UNp4KuLaJrbJRXh476kXCi19mjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBQsUpuBcJrP
    pMs+q1WUrfjhhiF6FTAKBggqhkjOPQQDAgNIADBFAiEA3S7jrJ1a2/94ouxmHEk2
    Iu85lmX9Gb5FkrdT7Ud4rzoCIF0s01agOO6Mn0IEf/VfuF3vKxcYEzHet4rnZUAD
    zHN/
    -----END CERTIFICATE-----
  sharing/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIPmdxXZdd8AS5iHhb56GlK2GFMyVTbb3F2lq3PUDmlbu
    -----END PRIVATE KEY-----
  sharing/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["yxyC1wN11+Yx7LnI1qcnYqpNK51UtcbG+7jn9AId/78="]
      iad/ns2: ["PLRJDVLipWreoK9f3seFFy9FUnDpCUydP14oXrGFwx8="]
  sharing/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      shared.example:
        records: shared.example.zone
        steer: { www: web }
  sharing/ns2/windrose/ns2.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBvTCCAWOgAwIBAgIQfdb+BRVb1eOg9zXN5x1EEzAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Mi4y
    NDNaMB4XDTI3MDEwNDE0MDE1MloXDTM3MDEwNTAyMDE1MlowDjEMMAoGA1UEAxMD
    bnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE/Vpg+1Zu7ZGv3c7010ug9iWp
    EvFp999vA1y3sz1e/0k8TZmY/K8zgSIcTxcC/VzEHhqXFtNYXXpQG+iUTE/OxKN7
    MHkwDAYDVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYB
    BQUHAwEwHwYDVR0jBBgwFoAULFKbgXCaz6TLPqtVlK344YYhehUwIwYDVR0RBBww
    GoISbnMyLnNoYXJlZC5leGFtcGxlhwTGM2Q1MAoGCCqGSM49BAMCA0gAMEUCIQDj
    GLzhDKyMkzVtlhot2JVSqXMndfAfHcq9ENs7OpH9MgIgBwli3AK40IEplOkY//J3
    5fyHumM08WquH+Qn/M3DaU4=
    -----END CERTIFICATE-----
  sharing/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgyjwKJb3tNVoLUIPK
    FOn+CNeMpayz+WAUdyVdw6CHMmShRANCAAT9WmD7Vm7tka/dzvTXS6D2JakS8Wn3
    328DXLezPV7/STxNmZj8rzOBIhxPFwL9XMQeGpcW01hdelAb6JRMT87E
    -----END PRIVATE KEY-----
  sharing/ns2/windrose/redis.password: |
    5LAg3ymAwdT9PpwhZWcOXm7KNpTqD39IaSExjVPMbbI
  sharing/ns2/windrose/shared.example.zone: |
    ; The static records of shared.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
  sharing/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 02907f9e30e96f63cd7d72b35cdbb9c2a5f8a954c7e36cdf33a4635ce0fbd1b0
  sharing/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [198.51.100.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # Also compares the parent's records with the zone's, and queries each name server. Behind NAT, delete this key.
      check_delegation: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 198.51.100.53:8053]
      cert_file: ns2.crt
      key_file: ns2.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 198.51.100.53:9153

    health:
      name: ns2
      vantage: iad
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
  sharing/operator/admin.token: |
    G10A2XtjscYEyXgtKG9HeuIIB4knhJ-59Q07LWLhsKY
  sharing/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBrzCCAVWgAwIBAgIQFEztHaYW3eWiYgAq4hx9PTAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMTo1Mi4y
    NDNaMB4XDTI3MDEwNDE0MDE1MloXDTM3MDEwNTAyMDE1MlowNjE0MDIGA1UEAxMr
    d2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDE6NTIuMjQzWjBZMBMG
    ByqGSM49AgEGCCqGSM49AwEHA0IABCSDtVECuwqK+IDWpOkysJlDCikWcGeGdyeS
    adeT6O+fVPzRBnIsZy/RExaI0+UNp4KuLaJrbJRXh476kXCi19mjRTBDMBIGA1Ud
    EwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgIEMB0GA1UdDgQWBBQsUpuBcJrP
    pMs+q1WUrfjhhiF6FTAKBggqhkjOPQQDAgNIADBFAiEA3S7jrJ1a2/94ouxmHEk2
    Iu85lmX9Gb5FkrdT7Ud4rzoCIF0s01agOO6Mn0IEf/VfuF3vKxcYEzHet4rnZUAD
    zHN/
    -----END CERTIFICATE-----
  sharing/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQggK7yA1+HYAd0z9xm
    UmrKQ8Ulk6zVS0S3UsB7A0TfI5ihRANCAAQkg7VRArsKiviA1qTpMrCZQwopFnBn
    hncnkmnXk+jvn1T80QZyLGcv0RMWiNPlDaeCri2ia2yUV4eO+pFwotfZ
    -----END PRIVATE KEY-----
  sharing/operator/members.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: shared.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], store: true }
    agents: []
  sharing/shared/receivers.yaml: |
    # The receivers of all servers. A file that one names, such as its url_file, belongs in this folder.
    # After a change: windrose fleet sync
    notify:
  sharing/shared/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: 02907f9e30e96f63cd7d72b35cdbb9c2a5f8a954c7e36cdf33a4635ce0fbd1b0
    stays:
      role: read
      sha256: 1ccbd9af8127ad7a2482627d4fbe85d83109851cf56adb02678d9af1a76051ef
    # revoked bb519ee8ade0a0cb
  shop/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["fo6ja+vg+NQ+8HyvwpYQMVHZ41uzfKL7AmUuOF7Htu4="]
      iad/ns2: ["h1ODCz2xvku8JCTqnt4L6xN8qVirmzHBJmFlQeiGvCE="]
      sin/ns3: ["zc1qDcYjTBiNATGiNufNKRCy0OKYjd84nTX5+Pd/URc="]
  shop/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJa3vqPCvpiDZteXAXWNRJmcRpoqlnz5Q50Er8Pcd9ny
    -----END PRIVATE KEY-----
  shop/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIIbYW3pSIg0ICasN6uhPDmM+JUeCzIgdpXkyZXw4TZAf
    -----END PRIVATE KEY-----
  shop/keys/server-sin-ns3.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFFQbqBbuaDKl/GW0BIX/23JIxiyGUIHEzIWZQfWQ3n4
    -----END PRIVATE KEY-----
  shop/tokens-all.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: caae8750409f67e301f5bd8ea280269cbbf58a7163492c4fbbfb1fa53c52afd9
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 7375a08a0f5060134dc2159d467d1e371c7da110afadc98961c33d532b1cd19d
    pager:
      role: alert
      sites:
        - sin
      sha256: 75f07ca78f38f7755030eb2108dd7dec2aa46b64596583f3259a8c869e47e837
    expiring:
      role: operate
      sha256: 168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747 # issued 2027-01-05T13:57:40Z
      expires: 2037-01-02T13:57:40Z
    expired:
      role: operate
      sha256: eca2bbac97ba8877861bed1a468effc04fdfe67d7d922098d10cfa751e2d5471 # issued 2027-01-05T13:57:40Z
      expires: 2027-01-05T13:57:41Z
    left:
      role: operate
      sha256: d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4
    returned:
      role: operate
      sha256: 0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958
    retired:
      role: read
      sha256: 52dbbfde17e10fe7a5a978f7594b55e70bc797aba235843c7a24a3b2eaebd2ce
  shop/tokens-ns2.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: caae8750409f67e301f5bd8ea280269cbbf58a7163492c4fbbfb1fa53c52afd9
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 7375a08a0f5060134dc2159d467d1e371c7da110afadc98961c33d532b1cd19d
    pager:
      role: alert
      sites:
        - sin
      sha256: 75f07ca78f38f7755030eb2108dd7dec2aa46b64596583f3259a8c869e47e837
    expiring:
      role: operate
      sha256: 168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747 # issued 2027-01-05T13:57:40Z
      expires: 2037-01-02T13:57:40Z
    expired:
      role: operate
      sha256: eca2bbac97ba8877861bed1a468effc04fdfe67d7d922098d10cfa751e2d5471 # issued 2027-01-05T13:57:40Z
      expires: 2027-01-05T13:57:41Z
    returned:
      role: operate
      sha256: 0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958
    retired:
      role: read
      sha256: 52dbbfde17e10fe7a5a978f7594b55e70bc797aba235843c7a24a3b2eaebd2ce
    # revoked d22538f9977d2062
  shop/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: caae8750409f67e301f5bd8ea280269cbbf58a7163492c4fbbfb1fa53c52afd9
    asg:
      role: register
      sites:
        - fra
      services:
        - web
      sources:
        - asg
      networks:
        - 192.0.2.0/24
      sha256: 7375a08a0f5060134dc2159d467d1e371c7da110afadc98961c33d532b1cd19d
    pager:
      role: alert
      sites:
        - sin
      sha256: 75f07ca78f38f7755030eb2108dd7dec2aa46b64596583f3259a8c869e47e837
    expiring:
      role: operate
      sha256: 168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747 # issued 2027-01-05T13:57:40Z
      expires: 2037-01-02T13:57:40Z
    expired:
      role: operate
      sha256: eca2bbac97ba8877861bed1a468effc04fdfe67d7d922098d10cfa751e2d5471 # issued 2027-01-05T13:57:40Z
      expires: 2027-01-05T13:57:41Z
    left:
      role: operate
      sha256: d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4
    retired:
      role: read
      sha256: 52dbbfde17e10fe7a5a978f7594b55e70bc797aba235843c7a24a3b2eaebd2ce
    # revoked 0aa8896cf6f6362b
  split/.windrose-base/.gitignore: |
    *
  split/.windrose-base/base.json: |
    {"server":"fra/ns1","rollout":{"id":"cc6c7df3a3","generation":1,"content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a"}}
  state-agent/agent.json: |
    032f5f00cf740dfd0e563a5a80b79f3cae93cb354d78ff85d638d2d75113dc22
    {"format":1,"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"3b1f7ff59d7c26db","words":"AQ=="},"exchange":{"start":1799157442991.889,"incarnation":1799157442991,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1799157441477,\"beat\":18,\"start\":1799157441477.318,\"parts\":{\"overrides\":6,\"challenges\":2,\"pushes\":4,\"checks\":1,\"page\":1,\"detail\":2},\"more\":{\"revoked\":1,\"resolved\":1,\"listsa\":1,\"listsb\":1,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"tokens\":1,\"readings\":1,\"incidents\":2,\"days\":2,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"d4f543a1ddce3456\":\"AQ==\"},\"version\":\"0.7.0\",\"commit\":\"7a15fd1dee92\",\"time\":1799157450000,\"revision\":\"34df199eb0dd\",\"bareRevision\":\"2bc3b0ec56a7\",\"digest\":\"69098055697b\",\"digestAt\":1799157447455,\"sources\":\"\",\"lived\":12038,\"trusts\":\"29BAD U6-fN\",\"queries\":{\"answered\":0.09993438408275508,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{},\"sought\":0},\"uptime\":12738,\"steady\":12038,\"places\":[\"fra\",\"sin\"]}}\nsrFQ9mUdoGQ1DvoR/ZdixKaAAlklgPWLcX0tQN/CVCuEcHrsgr/F4tj+VdT5XKdySVVj8GB7RgFiynqnWlrsBA==","server:fra/ns1:checks":"{\"format\":1,\"life\":1799157441477,\"part\":1,\"body\":{\"list\":\"d4f543a1ddce3456\",\"targets\":[{\"pool\":\"oo8cys\",\"site\":\"iad\",\"id\":\"0c30f1ba14f8e66c3c42ca42629654d4\",\"address\":\"127.0.0.1\",\"family\":\"ipv4\",\"check\":{\"type\":\"http\",\"name\":\"app\",\"intervalMs\":4000,\"timeoutMs\":3500,\"rise\":5,\"fall\":6,\"jitter\":0.1,\"downAfterMs\":20000,\"keepConnectionMs\":600000,\"port\":21316,\"method\":\"GET\",\"path\":\"/\",\"headers\":{},\"expectStatus\":[[200,299]],\"bodyLimit\":65536,\"ownTiming\":{\"fall\":3}}},{\"site\":\"iad\",\"id\":\"1d91953b8aaf19d101fd6d00104f140a\",\"address\":\"198.51.100.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}},{\"site\":\"fra\",\"id\":\"34ba3bd678f7285c843a054e670d96c3\",\"address\":\"192.0.2.70\",\"family\":\"ipv4\",\"check\":{\"type\":\"push\",\"name\":\"heartbeat\",\"intervalMs\":0,\"timeoutMs\":0,\"rise\":1,\"fall\":1,\"jitter\":0,\"ttlMs\":86400000}}]}}\nD3mdmGbRs7nVNMumbbgy3RWfzGm8p+4SWKUjh8IvBeBDBEqCBClXuwv1t4Ypi0Anfu6cLbl2GLy8DCnYb2waDg=="}}}
  state-calm-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/calm/tokens.yaml","names":{"d7ed5f1e035eebd2375f3b0f203e46c7dbfbf236391ea23826676edba46286eb":"oncall"},"revocations":{}},"signOuts":{}}
  state-calm-ns1/alarm.json: |
    975015e5d735ce966337d3e42986f11dd02c6f6cbf4bd634c0a9ce436af6b83e
    {"format":1,"served":{"ipv4 ":["cart","db"]},"timers":{}}
  state-calm-ns1/availability/2027-01-05.jsonl.gz: |
    ["cart",null,[4008,1984,0,0,4056],[["sin",8064,6040],["syd",8064,6040]],[["sin","sin-20270105T140144Z",50504,50506,992],["syd","syd-20270105T140144Z",50504,50506,992,4056]]	,[[50500,50510,[4008,1984,0,0,3875],[["sin",7883,5859],["syd",7883,5859]],[["sin","sin-20270105T140144Z",50504,50506,992],["syd","syd-20270105T140144Z",50504,50506,992,3875]]],[50510,50520,[0,0,0,0,181],[["sin",181,181],["syd",181,181]],[["syd","syd-20270105T140144Z",50510,50510,0,181],["sin","sin-20270105T140144Z",50510,50510,0]]]]]
    ["db",null,[8064,0,0,0],[["fra",8064,0],["iad",6040,0]],[["fra","fra-20270105T140144Z",50510,50510,0]]	,[[50500,50510,[7883,0,0,0],[["fra",7883,0],["iad",5859,0]],[["fra","fra-20270105T140144Z",50510,50510,0]]],[50510,50520,[181,0,0,0],[["fra",181,0],["iad",181,0]],[]]]]
  state-calm-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157696026,"since":1799157696026}
    {"kind":"configuration","at":1799157696026,"server":"fra/ns1","by":"start","revision":"4525ea203762","changes":[],"error":null}
    {"kind":"served","at":1799157696026,"revision":"4525ea203762"}
    {"kind":"configuration","at":1799157702931,"server":"fra/ns1","by":"root","revision":"2672d9cbb597","reason":"calmer","rollout":{"id":"283799a5c4","step":"apply"},"changes":["sites.iad: { country: US } added","sites.sin: { country: SG } added","sites.syd: { country: AU } added","checks.heartbeat: { type: push, ttl: 1d } added","checks.role added","services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed","services.cart added","services.sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } } added","services.db added","services.cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } } added","zones[\"forms.example\"]: { records: forms.zone, steer: { www: web } } removed","zones[\"calm.example\"]: { records: calm.zone, steer: { cart: cart, db: db, cache: cache } } added","check_defaults: { inherit: per_key, interval: 7s, fall: 4, fast_interval: 2s } added"],"error":null}
    {"kind":"served","at":1799157702931,"revision":"2672d9cbb597"}
    {"kind":"transition","endpoint":"cart/sin/203.0.113.30","from":"unknown","to":"up","at":1799157704077,"reason":"pushed ok","sequence":1799157704077}
    {"kind":"transition","endpoint":"cart/syd/203.0.113.31","from":"unknown","to":"up","at":1799157704098,"reason":"pushed ok","sequence":1799157704098}
    {"kind":"transition","endpoint":"db/fra/192.0.2.70","from":"unknown","to":"up","at":1799157704112,"reason":"pushed ok","sequence":1799157704112}
    {"kind":"transition","endpoint":"db/iad/198.51.100.70","from":"unknown","to":"up","at":1799157704146,"reason":"pushed ok","sequence":1799157704146}
    {"kind":"transition","endpoint":"db/fra/192.0.2.70","from":"up","to":"down","at":1799157704184,"reason":"disk","sequence":1799157704184}
    {"kind":"transition","endpoint":"db/fra/192.0.2.70","from":"down","to":"up","at":1799157704245,"reason":"pushed ok","sequence":1799157704245}
    {"kind":"transition","endpoint":"cart/sin/203.0.113.30","from":"up","to":"down","at":1799157704283,"reason":"storm","sequence":1799157704283}
    {"kind":"transition","endpoint":"cart/syd/203.0.113.31","from":"up","to":"down","at":1799157704336,"reason":"storm","sequence":1799157704336}
    {"kind":"override","at":1799157704170,"override":{"id":"98980e3e","target":{"kind":"pool","service":"db","site":"fra"},"action":"drain","reason":"the pool failed and has \"failback: manual\"; to use it again: windrose failback db/fra","author":"windrose","createdAt":1799157704170}}
    {"kind":"shares","at":1799157706027,"shares":[]}
    {"kind":"problem","at":1799157706028,"action":"began","problem":"service_unhealthy","level":"error","subject":"cart","message":"service cart has no healthy endpoints, answering with the service of on_all_down"}
    {"kind":"told","at":1799157710171,"told":{"d2adebde/sin":{"status":"down","harms":"aQY9Jl3z jXcG6Q2L drEJjhlj","pages":[{"update":0,"at":1799157710090,"own":"aQY9Jl3z jXcG6Q2L drEJjhlj","claims":"aQY9Jl3z 7UcH7XCN 6aZbSIkA 79vkba-f cJpGiv5A 0kskpwKj"}],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T140144Z","at":1799157710171,"isOwn":true}}}
    {"kind":"running","at":1799157710753,"since":1799157696026}
  state-calm-ns1/history/configurations/2672d9cbb597.gz: |-
    [["{{folder}}/calm/ns1.yaml",460],["{{folder}}/calm/gslb.yaml",212],["{{folder}}/calm/ns1.yaml*revision",1081]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-calm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: calm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    notify: [{ command: /bin/true, services: [cart], page_after: 5s }]
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE } }
    services: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG }, syd: { country: AU } }\ncheck_defaults: { inherit: per_key, interval: 7s, fall: 4, fast_interval: 2s }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  role: { type: tcp, port: 1, timeout: 1s, fast_interval: off, expect_text: \"role:master\", passive_when: { body: \"role:slave\" } }\nservices:\n  cart: { policy: all, ttl: 1s, checks: [heartbeat], on_all_down: sorry, pools: { sin: [203.0.113.30], syd: [203.0.113.31] } }\n  sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } }\n  db:\n    policy: { failover: { tiers: [fra, iad], failback: manual } }\n    ttl: 1s\n    linger: 5m\n    checks: [heartbeat]\n    pools: { fra: [192.0.2.70], iad: [198.51.100.70] }\n  cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } }\nzones: { calm.example: { records: calm.zone, steer: { cart: cart, db: db, cache: cache } } }\n","calm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"}}
  state-calm-ns1/history/configurations/4525ea203762.gz: |
    [["{{folder}}/calm/ns1.yaml",460],["{{folder}}/calm/gslb.yaml",212],["{{folder}}/calm/forms.zone",70]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-calm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: calm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    notify: [{ command: /bin/true, services: [cart], page_after: 5s }]
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE } }
    services: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
  state-calm-ns1/incidents/b2d385dd581c2835b7a537b5.json: '{"format":1,"server":"fra/ns1","savedAt":1799157710705,"incident":{"id":"syd-20270105T140144Z","site":"syd","reason":"storm","awaitsReason":false,"firstFailureAt":1799157704329,"downAt":1799157704367,"worseAt":1799157704367,"cachesExpireAt":1799157705367,"watchingSince":1799157695857,"services":[{"service":"cart","moved":[{"to":"iad","share":0.5}],"outages":[{"seenAt":1799157704367,"began":{"earliest":null,"latest":1799157704329},"reason":"storm","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157704367}],"unserved":[{"clients":"cart","groups":["ipv4 "],"isCause":false,"began":{"earliest":null,"latest":1799157704329},"seenAt":1799157704367}],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":0.5}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157704367}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":0.5}]}}],"actions":[{"at":1799157702931,"by":"root","text":"rollout 283799a5c4; calmer; sites.iad: { country: US } added; sites.sin: { country: SG } added; sites.syd: { country: AU } added; checks.heartbeat: { type: push, ttl: 1d } added; checks.role added; services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed; services.cart added; services.sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } } added; services.db added; services.cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } } added; zones[\"fo…"}],"pages":[{"at":1799157710171,"receiver":"/bin/true","status":"down","text":"syd and sin are down: users of cart reach no healthy site. New: no healthy address for cart; site sin is down for cart: storm; 50 % of the clients (by population) of cart go to iad. Also: site syd is down for cart: storm; 50 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-calm-ns1/incidents/b53045953ab07935fde3f2bc.json: '{"format":1,"server":"fra/ns1","savedAt":1799157704256,"incident":{"id":"fra-20270105T140144Z","site":"fra","reason":"disk","awaitsReason":false,"firstFailureAt":1799157704170,"downAt":1799157704191,"worseAt":1799157704191,"cachesExpireAt":1799157705191,"watchingSince":1799157695857,"services":[{"service":"db","outages":[{"seenAt":1799157704191,"began":{"earliest":null,"latest":1799157704170},"reason":"disk","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157704191,"ended":{"earliest":1799157704170,"latest":1799157704247}}],"unserved":[],"periodsLeftOut":0}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157704191}],"full":[],"upAt":1799157704247,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"db","answers":0}],"actions":[{"at":1799157702931,"by":"root","text":"rollout 283799a5c4; calmer; sites.iad: { country: US } added; sites.sin: { country: SG } added; sites.syd: { country: AU } added; checks.heartbeat: { type: push, ttl: 1d } added; checks.role added; services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed; services.cart added; services.sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } } added; services.db added; services.cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } } added; zones[\"fo…"},{"at":1799157704170,"by":"windrose","text":"drain of db/fra made: the pool failed and has \"failback: manual\"; to use it again: windrose failback db/fra"}],"pages":[]}'
  state-calm-ns1/incidents/e82d3678ae173557764d9b03.json: '{"format":1,"server":"fra/ns1","savedAt":1799157710705,"incident":{"id":"sin-20270105T140144Z","site":"sin","reason":"storm","awaitsReason":false,"firstFailureAt":1799157704283,"downAt":1799157704284,"worseAt":1799157704284,"cachesExpireAt":1799157705284,"watchingSince":1799157695857,"services":[{"service":"cart","moved":[{"to":"iad","share":0.5}],"outages":[{"seenAt":1799157704284,"began":{"earliest":null,"latest":1799157704283},"reason":"storm","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157704284}],"unserved":[{"clients":"cart","groups":["ipv4 "],"isCause":true,"began":{"earliest":null,"latest":1799157704329},"seenAt":1799157704367}],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":0.5}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157704284}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":0.5}]}}],"actions":[{"at":1799157702931,"by":"root","text":"rollout 283799a5c4; calmer; sites.iad: { country: US } added; sites.sin: { country: SG } added; sites.syd: { country: AU } added; checks.heartbeat: { type: push, ttl: 1d } added; checks.role added; services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed; services.cart added; services.sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } } added; services.db added; services.cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } } added; zones[\"fo…"}],"pages":[{"at":1799157710162,"receiver":"/bin/true","status":"down","text":"syd and sin are down: users of cart reach no healthy site. New: no healthy address for cart; site sin is down for cart: storm; 50 % of the clients (by population) of cart go to iad. Also: site syd is down for cart: storm; 50 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-calm-ns1/migrated.json: |
    0a24f79489659779354a4c81d4a2ced5a9cdbbf93cb01073e681fe4cab673998
    {"format":1,"done":["redis://127.0.0.1:21312 calm"]}
  state-calm-ns1/notices.json: |
    3a773198cb94322b223a3488e96d1ccf236f77c913d07b94a85bac9b8e8e5d51
    {"format":1,"told":{"d2adebde/sin":{"status":"down","harms":"aQY9Jl3z jXcG6Q2L drEJjhlj","pages":[{"update":0,"at":1799157710090,"own":"aQY9Jl3z jXcG6Q2L drEJjhlj","claims":"aQY9Jl3z 7UcH7XCN 6aZbSIkA 79vkba-f cJpGiv5A 0kskpwKj"}],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T140144Z","at":1799157710171,"isOwn":true}}}
  state-calm-ns1/overruled.json: |
    031c8d16de6ad891806a8f1c3d463dea24bc49124af5b8174ee35fa25df54107
    {"format":1,"hash":"66b754457bef"}
  state-calm-ns1/own-file: |
    {{folder}}/calm/ns1.yaml
  state-calm-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../state-calm-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: calm\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21314\", tokens: tokens.yaml }\nnotify: [{ command: /bin/true, services: [cart], page_after: 5s }]\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21321\"] }\n","{{folder}}/calm/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE } }\nservices: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n","{{folder}}/calm/forms.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"66b754457bef"}
  state-calm-ns1/revision.json: |
    73662ea44c882823b8f3ab4d76d42e17379df986247ab5c99d1d9b7da4776b1a
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG }, syd: { country: AU } }\ncheck_defaults: { inherit: per_key, interval: 7s, fall: 4, fast_interval: 2s }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  role: { type: tcp, port: 1, timeout: 1s, fast_interval: off, expect_text: \"role:master\", passive_when: { body: \"role:slave\" } }\nservices:\n  cart: { policy: all, ttl: 1s, checks: [heartbeat], on_all_down: sorry, pools: { sin: [203.0.113.30], syd: [203.0.113.31] } }\n  sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } }\n  db:\n    policy: { failover: { tiers: [fra, iad], failback: manual } }\n    ttl: 1s\n    linger: 5m\n    checks: [heartbeat]\n    pools: { fra: [192.0.2.70], iad: [198.51.100.70] }\n  cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } }\nzones: { calm.example: { records: calm.zone, steer: { cart: cart, db: db, cache: cache } } }\n","calm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"}}
  state-calm-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"calmer","plan":"Plan: 1 zone removed (forms.example.); 1 name without a healthy endpoint (cache.calm.example.); 3 names removed (forms.example., ns1.forms.example., ...); 1 probe failed; 1 check not run in full; n...\n! cache.calm.example. is new, and has no healthy endpoint (cache)\n- www.forms.example. is no longer steered (was web)\n+ cart.calm.example. is steered by cart\n+ db.calm.example. is steered by db\n! check role, 1 target: 1 failed\n- forms.example. NS 3600 ns1.forms.example.\n- forms.example. SOA 3600 ns1.forms.example. hostmaster.forms.example. 1 3600 900 604800 30\n- ns1.forms.example. A 3600 127.0.0.1\n+ calm.example. NS 3600 ns1.calm.example.\n+ calm.example. SOA 3600 ns1.calm.example. hostmaster.calm.example. 1 3600 900 604800 30\n+ ns1.calm.example. A 3600 127.0.0.1\n? check heartbeat, 4 targets: 4 not run (a push check is not probed)\n+ sites.iad: { country: US } added\n+ sites.sin: { country: SG } added\n+ sites.syd: { country: AU } added\n+ checks.heartbeat: { type: push, ttl: 1d } added\n+ checks.role added\n- services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed\nand 7 more","origin":"vm:{{folder}}/calmer/gslb.yaml","allowUnserved":true,"content":"8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4","id":"283799a5c4","first":"fra/ns1","at":1799157702509,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157703772}]}
  state-calm-ns1/rollouts/8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4.json.gz: '{"files":{"calm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG }, syd: { country: AU } }\ncheck_defaults: { inherit: per_key, interval: 7s, fall: 4, fast_interval: 2s }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  role: { type: tcp, port: 1, timeout: 1s, fast_interval: off, expect_text: \"role:master\", passive_when: { body: \"role:slave\" } }\nservices:\n  cart: { policy: all, ttl: 1s, checks: [heartbeat], on_all_down: sorry, pools: { sin: [203.0.113.30], syd: [203.0.113.31] } }\n  sorry: { policy: all, ttl: 1s, pools: { iad: [198.51.100.39] } }\n  db:\n    policy: { failover: { tiers: [fra, iad], failback: manual } }\n    ttl: 1s\n    linger: 5m\n    checks: [heartbeat]\n    pools: { fra: [192.0.2.70], iad: [198.51.100.70] }\n  cache: { policy: all, ttl: 1s, checks: [role], pools: { iad: [127.0.0.1] } }\nzones: { calm.example: { records: calm.zone, steer: { cart: cart, db: db, cache: cache } } }\n"}}'
  state-calm-ns1/state.json: |
    85193c00c7540f59445c25852b0e0292726f24eee0d0f703387d20dc15b58fda
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.99":[1,14869,0,604800000,0,0],"cart/sin/203.0.113.30":[2,6474,1,6474,0,0],"cart/syd/203.0.113.31":[2,6428,1,6428,0,0],"sorry/iad/198.51.100.39":[1,7877,0,604800000,0,0],"db/fra/192.0.2.70":[1,6513,1,6586,0,0],"db/iad/198.51.100.70":[1,6611,0,604800000,0,0],"cache/iad/127.0.0.1":[0,604800000,0,604800000,0,0]}},"newcomers":{},"absent":["cache/iad/127.0.0.1"],"keeping":[],"pools":{"cart/sin":{"ipv4":[2,6474,1,6474,0,0]},"cart/syd":{"ipv4":[2,6428,1,6428,0,0]},"db/fra":{"ipv4":[1,6513,1,6586,0,0]}},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[{"id":"98980e3e","target":{"kind":"pool","service":"db","site":"fra"},"action":"drain","reason":"the pool failed and has \"failback: manual\"; to use it again: windrose failback db/fra","author":"windrose","createdAt":1799157704170}],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",6611,1799157704145,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["ok","",6513,1799157704243,"fra/ns1"],"c1c26339bb77f0ac8898444bcb71ad20":["critical","storm",6428,1799157704328,"fra/ns1"],"ed519c62e647d7cad2fb295bb2d4bb81":["critical","storm",6499,1799157704257,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":[],"control":[],"list":"28f962aa57cc1f4e","words":"AA=="},"exchange":{"start":1799157692888.158,"incarnation":1799157692888,"entries":{}},"roster":{},"currentAt":1799157710757}
  state-calm-ns1/token: |
    a9tfh2lWinrOyi1jE6ynaJ3RfeyGAGWUHakzfU8Whjc
  state-calm-ns1/tracked-incidents.json: |
    576fe7154ee28724ba275650d91cc745fd5e8d86909476f01e25372f9b912c0b
    {"format":1,"ids":["syd-20270105T140144Z","sin-20270105T140144Z","fra-20270105T140144Z"]}
  state-edited/alarm.json: |
    a3d2fcec7cfb9a7a7fa3ca9ba318be9a7b022af95e578c27d9def619be4128fb
    {"format":1,"served":{"ipv4 ":["web"]},"timers":{}}
  state-edited/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157517903,"since":1799157517903}
    {"kind":"configuration","at":1799157517904,"server":"fra/ns1","by":"start","revision":"d6732111d5f7","changes":[],"error":null}
    {"kind":"served","at":1799157517904,"revision":"d6732111d5f7"}
    {"kind":"configuration","at":1799157523538,"server":"fra/ns1","by":"root","revision":"7a9f7a1c3f0c","reason":"edited","rollout":{"id":"cc6c7df3a3","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157523538,"revision":"7a9f7a1c3f0c"}
    {"kind":"running","at":1799157524053,"since":1799157517903}
  state-edited/history/configurations/7a9f7a1c3f0c.gz: |-
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/edited.yaml*revision",534]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    health: { ramp: 4m, vantages: { fra: {} } }
    server: { edns_payload: 1400 }
    sites: { fra: { country: DE }, iad: { country: US } }
    services: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }
    zones: { shop.example: { records: shop.zone, steer: { www: web } } }
    guarantees: [{ service: web, served_by: [fra, iad] }]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/history/configurations/d6732111d5f7.gz: |
    [["{{folder}}/split/edited.yaml",251],["{{folder}}/split/gslb.yaml",379],["{{folder}}/split/shop.zone",90]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-edited
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    health: { ramp: 4m, vantages: { fra: {} } }
    server: { edns_payload: 1400 }
    sites: { fra: { country: DE }, iad: { country: US } }
    services: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }
    zones: { shop.example: { records: shop.zone, steer: { www: web } } }
    guarantees: [{ service: web, served_by: [fra, iad] }]
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-edited/overruled.json: |
    1eaec926aca9c6e951ec130ce966c0c03bbdc41c8bb0bd7c248ec3002134535d
    {"format":1,"hash":"c31d1fc1e90a"}
  state-edited/own-file: |
    {{folder}}/split/edited.yaml
  state-edited/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../state-edited\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:21314\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21321\"] }\n","{{folder}}/split/gslb.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","{{folder}}/split/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"c31d1fc1e90a"}
  state-edited/revision.json: |
    febb8b61c4fed55a6e338e54b7c21a3b796e62c68574bfdac9191ea9c474360c
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-edited/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"edited","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/split/gslb.yaml","content":"1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a","id":"cc6c7df3a3","first":"fra/ns1","at":1799157523219,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157523619}]}
  state-edited/rollouts/1c5011c2665ac8a2d2e1f4316b0ae857f4794689944be771e6cd366f7e1c1c8a.json.gz: '{"files":{"shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nhealth: { ramp: 4m, vantages: { fra: {} } }\nserver: { edns_payload: 1400 }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { shop.example: { records: shop.zone, steer: { www: web } } }\nguarantees: [{ service: web, served_by: [fra, iad] }]\n"}}'
  state-edited/state.json: |
    2a4fece851edc91ee44ef5e17d05884c53843cbe4c1093842d792136eab9ac46
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,6224,0,604800000,0,0],"web/iad/198.51.100.10":[1,6224,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1799157515698.423,"incarnation":1799157515698,"entries":{}},"roster":{},"currentAt":1799157524060}
  state-edited/token: |
    aKCiyL_zPd1j5y8gU3jCf6kZPccbfw5Z7EYvDgPx9y4
  state-edited/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-firm-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/firm/tokens.yaml","names":{"b3fd482fcc835148c98867bd54ccb7ee4f7f41c5cc333bee8fe83d55bc12b317":"cart-ci","c3f4e15828d733f07aa4ee3b6494dd19dc49c50735ed4a9e9b7dee8b02099a65":"local","488e495fa93f289938876f0732a7b5cb6e14e2790bc2056a808576547bee9bb9":"platform"},"revocations":{}},"signOuts":{}}
  state-firm-ns1/alarm.json: |
    4d274867ebafa9a4a81b5a27396330b91ef00d17dfdfa2b353508cdbefe41610
    {"format":1,"served":{"ipv4 ":["wiki","cart","made.apps.firm.example"]},"timers":{}}
  state-firm-ns1/availability/2027-01-05.jsonl.gz: |
    ["wiki",null,[8106,0,0,0],[["sin",8106,2032],["iad",8106,0]],[["sin","sin-20270105T135855Z",50337,50337,0]]	,[[50320,50330,[1119,0,0,0],[["sin",1119,0],["iad",1119,0]],[]],[50330,50340,[6987,0,0,0],[["iad",6987,0],["sin",6987,2032]],[["sin","sin-20270105T135855Z",50337,50337,0]]]]]
    ["cart","cart",[4044,0,0,0],[["iad",4044,0],["fra",4044,2032]],[["fra","fra-20270105T135855Z",50337,50337,0]]	,[[50330,50340,[4044,0,0,0],[["iad",4044,0],["fra",4044,2032]],[["fra","fra-20270105T135855Z",50337,50337,0]]]]]
  state-firm-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157528867,"since":1799157528867}
    {"kind":"configuration","at":1799157528875,"server":"fra/ns1","by":"start","revision":"7bb248b584b2","changes":[],"error":null}
    {"kind":"served","at":1799157528876,"revision":"7bb248b584b2"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"unknown","to":"up","at":1799157529321,"reason":"pushed ok","sequence":1799157529321}
    {"kind":"transition","endpoint":"wiki/iad/198.51.100.60","from":"unknown","to":"up","at":1799157529390,"reason":"pushed ok","sequence":1799157529390}
    {"kind":"configuration","at":1799157533942,"server":"fra/ns1","by":"root","revision":"d71e6e7a8a3f","reason":"first","team":"cart","rollout":{"id":"0a61fa6142","step":"apply"},"services":["cart"],"changes":["services.cart added","zones[\"firm.example\"].steer.cart is cart, was not set"],"error":null}
    {"kind":"served","at":1799157533942,"revision":"d71e6e7a8a3f"}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"unknown","to":"up","at":1799157534072,"reason":"pushed ok","sequence":1799157534072}
    {"kind":"transition","endpoint":"cart/iad/198.51.100.30","from":"unknown","to":"up","at":1799157534085,"reason":"pushed ok","sequence":1799157534085}
    {"kind":"configuration","at":1799157535345,"server":"fra/ns1","by":"root","revision":"6cd4ec94138b","reason":"second","team":"cart","rollout":{"id":"43f1934ec1","step":"apply"},"services":[],"changes":[],"error":null}
    {"kind":"served","at":1799157535345,"revision":"6cd4ec94138b"}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"up","to":"down","at":1799157535884,"reason":"flood","sequence":1799157535884}
    {"kind":"transition","endpoint":"cart/fra/192.0.2.30","from":"up","to":"down","at":1799157535936,"reason":"fire","sequence":1799157535936}
    {"kind":"told","at":1799157536989,"told":{"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270105T135855Z","at":1799157536989,"isOwn":true}}}
    {"kind":"transition","endpoint":"wiki/sin/203.0.113.60","from":"down","to":"up","at":1799157537079,"reason":"pushed ok","sequence":1799157537079}
    {"kind":"override","at":1799157535720,"override":{"id":"26d1bb9354","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1799157535720}}
    {"kind":"running","at":1799157537443,"since":1799157528867}
  state-firm-ns1/history/configurations/6cd4ec94138b.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1387]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21314"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:21321"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21319"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/history/configurations/7bb248b584b2.gz: |
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/firm.zone",70]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21314"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:21321"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21319"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
  state-firm-ns1/history/configurations/d71e6e7a8a3f.gz: |-
    [["{{folder}}/firm/ns1.yaml",776],["{{folder}}/firm/gslb.yaml",670],["{{folder}}/firm/ns1.yaml*revision",1121]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-firm-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: firm
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control:
      listen: "127.0.0.1:21314"
      tokens: tokens.yaml
      proxy:
        addresses: [203.0.113.80]
        header: X-User
        groups_header: X-Groups
        groups: { sre: { role: operate }, cart: { team: cart } }
        users: { root: { role: administer }, robot: { team: cart } }
    notify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]
    server:
      udp_threads: 1
      stop_delay: 0s
      resolvers: ["127.0.0.1:21321"]
      check_ds: 5m
      proxy_protocol: { listen: ["127.0.0.1:21319"], from: [127.0.0.1] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks: { heartbeat: { type: push, ttl: 1d } }
    services:
      wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      app: { policy: all, ttl: 1s, pools: { fra: [] } }
    zones:
      firm.example:
        records: firm.zone
        steer: { wiki: wiki }
        templates: { "*.apps": app }
        updates: [{ tsig: fra.key, site: fra, templates: ["*.apps"], networks: [192.0.2.0/24] }]
    teams:
      cart:
        names: [cart.firm.example, "*.cart.firm.example"]
        networks: [192.0.2.0/24, 198.51.100.0/24]
        checks: [heartbeat]
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"},"previous":{}}}}
  state-firm-ns1/history/sources/2027-01-05.jsonl: |
    {"kind":"source","at":1799157535608,"service":"made.apps.firm.example","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.77"],"removed":[],"reweighted":[]}
  state-firm-ns1/incidents/a2e0053d1c625bb8f0c4e2e9.json: '{"format":1,"server":"fra/ns1","savedAt":1799157537113,"incident":{"id":"sin-20270105T135855Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1799157535879,"downAt":1799157535888,"worseAt":1799157535888,"cachesExpireAt":1799157536888,"watchingSince":1799157528783,"services":[{"service":"wiki","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1799157535888,"began":{"earliest":null,"latest":1799157535879},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157535888,"ended":{"earliest":1799157535879,"latest":1799157537080}}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157535888}],"full":[],"upAt":1799157537080,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"wiki","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[{"at":1799157536119,"receiver":"/bin/false","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site sin is down for wiki: flood; 100 % of the clients (by population) of wiki go to iad.","error":"exit code 1"},{"at":1799157537113,"receiver":"/bin/false","status":"up","text":"Resolved: site sin is up again for wiki, after 1 s. Status unknown: no health check reaches any endpoint.","error":"exit code 1"}]}'
  state-firm-ns1/incidents/cff7d537cfb539d99e76b20d.json: '{"format":1,"server":"fra/ns1","savedAt":1799157537427,"incident":{"id":"fra-20270105T135855Z","site":"fra","reason":"fire","awaitsReason":false,"firstFailureAt":1799157535935,"downAt":1799157535937,"worseAt":1799157535937,"cachesExpireAt":1799157536937,"watchingSince":1799157528783,"services":[{"service":"cart","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1799157535937,"began":{"earliest":null,"latest":1799157535935},"reason":"fire","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157535937}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157535937}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"cart","answers":0}],"actions":[{"at":1799157533942,"by":"root","text":"rollout 0a61fa6142; first; services.cart added; zones[\"firm.example\"].steer.cart is cart, was not set"},{"at":1799157535720,"by":"cart-ci (team cart)","text":"10 % drain of cart/iad made: deploy"}],"pages":[{"at":1799157536988,"receiver":"/bin/true","status":"down","text":"Status unknown: no health check reaches any endpoint. New: site fra is down for cart: fire; 100 % of the clients (by population) of cart go to iad.","error":null}]}'
  state-firm-ns1/instructions.json: |
    16d8fa110a1d4ba9fdf5556f5a135ae7a3c4bad7c0536d0043e601a8891f422a
    {"format":1,"partial":[{"id":"26d1bb9354","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1799157535720}],"revoked":{"made":[],"cleared":[]}}
  state-firm-ns1/migrated.json: |
    68d4783304a22ef674569431ddd99eae606089d1ed4013ce1d1d2061ea0e22d5
    {"format":1,"done":["redis://127.0.0.1:21312 firm"]}
  state-firm-ns1/notices.json: |
    77edc5e2f91ad490e978fb213b9a6001ed27ba058c6e459efeefdfa0e29f380b
    {"format":1,"told":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T135855Z","harms":"WG3mow8- z4kzkLeh","at":1799157536115,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270105T135855Z","at":1799157536989,"isOwn":true}}}
  state-firm-ns1/overruled.json: |
    41bae82595d4071e4273ed8bf5ff0f6714f70315e6917ce89c6ad93422560e91
    {"format":1,"hash":"1f4927e4bce7"}
  state-firm-ns1/own-file: |
    {{folder}}/firm/ns1.yaml
  state-firm-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../state-firm-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: firm\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol:\n  listen: \"127.0.0.1:21314\"\n  tokens: tokens.yaml\n  proxy:\n    addresses: [203.0.113.80]\n    header: X-User\n    groups_header: X-Groups\n    groups: { sre: { role: operate }, cart: { team: cart } }\n    users: { root: { role: administer }, robot: { team: cart } }\nnotify: [{ command: /bin/true, team: cart }, { command: /bin/false, services: [wiki] }]\nserver:\n  udp_threads: 1\n  stop_delay: 0s\n  resolvers: [\"127.0.0.1:21321\"]\n  check_ds: 5m\n  proxy_protocol: { listen: [\"127.0.0.1:21319\"], from: [127.0.0.1] }\n","{{folder}}/firm/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","{{folder}}/firm/firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"1f4927e4bce7"}
  state-firm-ns1/receivers.json: |
    a32358eecbfd87a001e254ff3d5099f4606cfb7fd838ae124c026bd552d940a3
    {"format":1,"refusals":{"21cd1860":"the last notification failed: exit code 1"}}
  state-firm-ns1/revision.json: |
    263d72a89cedf90205b06d124c1b124c7cb8f7211fccf6827bb9f4addb9430d8
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n","firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"teams":{"cart":{"files":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"second of the team\"\n"},"previous":{"team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n","cart.zone":"note.cart 300 TXT \"first of the team\"\n"}}}}
  state-firm-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:{{folder}}/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"0a61fa6142","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"43f1934ec1","first":"fra/ns1","at":1799157535307,"parent":"0a61fa6142","knew":["0a61fa6142"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1799157535361},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:{{folder}}/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"0a61fa6142","first":"fra/ns1","at":1799157533651,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157533983}]}
  state-firm-ns1/rollouts/2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"second of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"}}}}'
  state-firm-ns1/rollouts/dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef.json.gz: '{"files":{"firm.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks: { heartbeat: { type: push, ttl: 1d } }\nservices:\n  wiki: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [] } }\nzones:\n  firm.example:\n    records: firm.zone\n    steer: { wiki: wiki }\n    templates: { \"*.apps\": app }\n    updates: [{ tsig: fra.key, site: fra, templates: [\"*.apps\"], networks: [192.0.2.0/24] }]\nteams:\n  cart:\n    names: [cart.firm.example, \"*.cart.firm.example\"]\n    networks: [192.0.2.0/24, 198.51.100.0/24]\n    checks: [heartbeat]\n"},"teams":{"cart":{"files":{"cart.zone":"note.cart 300 TXT \"first of the team\"\n","team.yaml":"services:\n  cart: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } }\nzones: { firm.example: { steer: { cart: cart }, records: cart.zone } }\n"},"previous":{}}}}'
  state-firm-ns1/sources.jsonl: |
    {"savedAt":1799157535679,"silentMs":41,"horizon":{"marks":{},"latest":{"fra/ns1":1799157535577}}}
    {"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1799157535577],"at":1799157535577,"writtenAt":1799157535562,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1799157535577},"others":[0,0]},"own":{"seenAt":1799157535578}}
  state-firm-ns1/state.json: |
    f442426e2b104df5943193b9a88a6fd1a82f2c93d93223b1b26594919da8b841
    {"format":1,"verdicts":{"":{"wiki/sin/203.0.113.60":[1,373,1,1571,0,0],"wiki/iad/198.51.100.60":[1,8061,0,604800000,0,0],"cart/fra/192.0.2.30":[2,1514,1,1514,0,0],"cart/iad/198.51.100.30":[1,3365,0,604800000,0,0],"made.apps.firm.example/fra/192.0.2.77":[1,1646,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{"wiki/sin":{"ipv4":[1,373,1,1571,0,0]},"cart/fra":{"ipv4":[2,1514,1,1514,0,0]}},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[],"cleared":[],"partial":[{"id":"26d1bb9354","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1799157535720}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"3e3eb96ff777e3567907a83c84323c30":["ok","",375,1799157537074,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",1520,1799157535929,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",3370,1799157534080,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",8061,1799157529388,"fra/ns1"]},"shares":{"sites":{},"sought":0},"exchange":{"start":1799157526844.616,"incarnation":1799157526844,"entries":{}},"roster":{},"currentAt":1799157537450}
  state-firm-ns1/token: |
    uD5MX8ESxv3GMfIT3pg8e7p2BXDfe1SHtp2bPKJVzjA
  state-firm-ns1/tracked-incidents.json: |
    7e936b4615a07eb942e5459e4690e2a79ebbcdca6850fe0ef4b0844bc8886c33
    {"format":1,"ids":["fra-20270105T135855Z","sin-20270105T135855Z"]}
  state-forms-ns1/alarm.json: |
    a3d2fcec7cfb9a7a7fa3ca9ba318be9a7b022af95e578c27d9def619be4128fb
    {"format":1,"served":{"ipv4 ":["web"]},"timers":{}}
  state-forms-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157674230,"since":1799157674230}
    {"kind":"configuration","at":1799157674231,"server":"fra/ns1","by":"start","revision":"dd85e34aaae4","changes":[],"error":null}
    {"kind":"served","at":1799157674231,"revision":"dd85e34aaae4"}
    {"kind":"configuration","at":1799157679355,"server":"fra/ns1","by":"root","revision":"3b78bdc261f5","reason":"first","rollout":{"id":"a87b11b528","step":"apply"},"changes":["sites.fra.title is \"Köln €\", was not set","sites.fra.capacity: { value: 400000, max_utilization: 0.8 } added","sites.iad: { country: US } added","sites.sin: { country: SG } added","services.web.policy is nearest, was all","services.web.pools.fra is [192.0.2.10], was [192.0.2.99]","services.web.pools.iad: [198.51.100.10] added","services.web.pools.sin: [203.0.113.10] added","services.web.capacity is on, was not set","zones[\"forms.example\"].records is marked.zone, was forms.zone","zones[\"forms.example\"].steer_file is names.txt, was not set","zones[\"little.example\"]: { records: little.zone } added","zones[\"big.example\"]: { records: big.zone } added","zones[\"windows.example\"]: { records: windows.zone } added","zones[\"spaces.example\"]: { records: spaces.zone } added","geo.networks[0] added","health.ramp is 120s, was not set"],"error":null}
    {"kind":"served","at":1799157679355,"revision":"3b78bdc261f5"}
    {"kind":"configuration","at":1799157681883,"server":"fra/ns1","by":"root","revision":"c0f38fbd47b9","reason":"second","rollout":{"id":"5679ba1f2e","step":"apply"},"changes":["geo.networks[0].sites is [sin], was [iad]"],"error":null}
    {"kind":"served","at":1799157681883,"revision":"c0f38fbd47b9"}
    {"kind":"running","at":1799157682431,"since":1799157674230}
  state-forms-ns1/history/configurations/3b78bdc261f5.gz: |-
    [["{{folder}}/forms/ns1.yaml",374],["{{folder}}/forms/gslb.yaml",212],["{{folder}}/forms/ns1.yaml*revision",3442]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-forms-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: forms
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE } }
    services: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    {"files":{"windrose.yaml":"include: [windows.yaml, spaces.yaml, marked.yaml]\ngeo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }] }\nhealth: { ramp: on,                }\n","windows.yaml":"\nsites:\n  fra: { title: Köln €, country: DE, capacity: { value: 400000, target: 0.8 } }\n  iad: { country: US }\n  sin: { country: SG }\n","spaces.yaml":"services:\n  web:\n    policy: nearest\n    ttl: 1s\n    capacity: spill\n    pools: { fra: [192.0.2.10], iad: [198.51.100.10], sin: [203.0.113.10] }\n","marked.yaml":"zones:\n  forms.example: { records: marked.zone, steer: { www: web }, steer_file: names.txt }\n  little.example: { records: little.zone }\n  big.example: { records: big.zone }\n  windows.example: { records: windows.zone }\n  spaces.example: { records: spaces.zone }\n","names.txt":"l\u0000i\u0000s\u0000t\u0000e\u0000d\u0000 \u0000w\u0000e\u0000b\u0000\r\u0000\n\u0000","marked.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000","little.zone":"$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000l\u0000i\u0000t\u0000t\u0000l\u0000e\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n\u0000","big.zone":"\u0000$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000b\u0000i\u0000g\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n","windows.zone":"$TTL 1h ;\udcff\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"raw octets, K\udcf6ln \udc80\"\n","spaces.zone":"$TTL 1h\r@ SOA ns1 hostmaster 1 1h 15m 1w 30s\r@ NS ns1\rns1 A 127.0.0.1\r﻿note TXT \"no-break space\"\r"}}
  state-forms-ns1/history/configurations/c0f38fbd47b9.gz: |-
    [["{{folder}}/forms/ns1.yaml",374],["{{folder}}/forms/gslb.yaml",212],["{{folder}}/forms/ns1.yaml*revision",3453]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-forms-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: forms
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE } }
    services: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    {"files":{"windrose.yaml":"include: [windows.yaml, spaces.yaml, marked.yaml]\ngeo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [sin], comment: office }] }\nhealth: { ramp: { step: 30s },                }\n","windows.yaml":"\nsites:\n  fra: { title: Köln €, country: DE, capacity: { value: 400000, target: 0.8 } }\n  iad: { country: US }\n  sin: { country: SG }\n","spaces.yaml":"services:\n  web:\n    policy: nearest\n    ttl: 1s\n    capacity: spill\n    pools: { fra: [192.0.2.10], iad: [198.51.100.10], sin: [203.0.113.10] }\n","marked.yaml":"zones:\n  forms.example: { records: marked.zone, steer: { www: web }, steer_file: names.txt }\n  little.example: { records: little.zone }\n  big.example: { records: big.zone }\n  windows.example: { records: windows.zone }\n  spaces.example: { records: spaces.zone }\n","names.txt":"l\u0000i\u0000s\u0000t\u0000e\u0000d\u0000 \u0000w\u0000e\u0000b\u0000\r\u0000\n\u0000","marked.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000","little.zone":"$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000l\u0000i\u0000t\u0000t\u0000l\u0000e\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n\u0000","big.zone":"\u0000$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000b\u0000i\u0000g\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n","windows.zone":"$TTL 1h ;\udcff\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"raw octets, K\udcf6ln \udc80\"\n","spaces.zone":"$TTL 1h\r@ SOA ns1 hostmaster 1 1h 15m 1w 30s\r@ NS ns1\rns1 A 127.0.0.1\r﻿note TXT \"no-break space\"\r"}}
  state-forms-ns1/history/configurations/dd85e34aaae4.gz: |
    [["{{folder}}/forms/ns1.yaml",374],["{{folder}}/forms/gslb.yaml",212],["{{folder}}/forms/forms.zone",70]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-forms-ns1
    revisions: on
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: forms
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE } }
    services: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
  state-forms-ns1/migrated.json: |
    e26429d1503b722c7de5848fc3d3700dc2ce5cd46031d6e05aa1e58ac9f9366f
    {"format":1,"done":["redis://127.0.0.1:21312 forms"]}
  state-forms-ns1/overruled.json: |
    929cea062790663edcda0509df6815ab635783472df535f93850d6d9f0bdcb56
    {"format":1,"hash":"d4768f9c6754"}
  state-forms-ns1/own-file: |
    {{folder}}/forms/ns1.yaml
  state-forms-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../state-forms-ns1\nrevisions: on\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: forms\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21314\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21321\"] }\n","{{folder}}/forms/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE } }\nservices: { web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n","{{folder}}/forms/forms.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"},"generation":0,"hides":"d4768f9c6754"}
  state-forms-ns1/revision.json: |
    2a8845ecce838cedf4324ef618441e48fb15b05a382c3edb24b0ed2aa1f8312e
    {"format":1,"files":{"windrose.yaml":"include: [windows.yaml, spaces.yaml, marked.yaml]\ngeo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [sin], comment: office }] }\nhealth: { ramp: { step: 30s },                }\n","windows.yaml":"\nsites:\n  fra: { title: Köln €, country: DE, capacity: { value: 400000, target: 0.8 } }\n  iad: { country: US }\n  sin: { country: SG }\n","spaces.yaml":"services:\n  web:\n    policy: nearest\n    ttl: 1s\n    capacity: spill\n    pools: { fra: [192.0.2.10], iad: [198.51.100.10], sin: [203.0.113.10] }\n","marked.yaml":"zones:\n  forms.example: { records: marked.zone, steer: { www: web }, steer_file: names.txt }\n  little.example: { records: little.zone }\n  big.example: { records: big.zone }\n  windows.example: { records: windows.zone }\n  spaces.example: { records: spaces.zone }\n","names.txt":"l\u0000i\u0000s\u0000t\u0000e\u0000d\u0000 \u0000w\u0000e\u0000b\u0000\r\u0000\n\u0000","marked.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000","little.zone":"$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000l\u0000i\u0000t\u0000t\u0000l\u0000e\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n\u0000","big.zone":"\u0000$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000b\u0000i\u0000g\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n","windows.zone":"$TTL 1h ;\udcff\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"raw octets, K\udcf6ln \udc80\"\n","spaces.zone":"$TTL 1h\r@ SOA ns1 hostmaster 1 1h 15m 1w 30s\r@ NS ns1\rns1 A 127.0.0.1\r﻿note TXT \"no-break space\"\r"}}
  state-forms-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"second","plan":"Plan: some clients of web move.\n~ web A: 0 % of clients (by population) move, but some other networks do\n~ geo.networks[0].sites is [sin], was [iad]","origin":"vm:{{folder}}/old/gslb.yaml","content":"fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766","id":"5679ba1f2e","first":"fra/ns1","at":1799157681756,"parent":"a87b11b528","knew":["a87b11b528"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1799157681928},{"kind":"apply","author":"root","reason":"first","plan":"Plan: the loss of iad or sin no longer survived; 70.4 % of the clients (by population) of web move; 100 % of the clients of web at fra move to another address there.\n+ listed.forms.example. is steered by web\n~ web A: 70.4 % of clients (by population) move\n~ web/fra A: 100 % of its clients move to another address\n! without iad: no healthy endpoint for web\n! without sin: no healthy endpoint for web\n+ note.forms.example. TXT 3600 \"with a mark, K\\195\\182ln\"\n+ little.example. NS 3600 ns1.little.example.\n+ little.example. SOA 3600 ns1.little.example. hostmaster.little.example. 1 3600 900 604800 30\n+ ns1.little.example. A 3600 127.0.0.1\n+ note.little.example. TXT 3600 \"little-endian, K\\195\\182ln\"\n+ big.example. NS 3600 ns1.big.example.\n+ big.example. SOA 3600 ns1.big.example. hostmaster.big.example. 1 3600 900 604800 30\n+ ns1.big.example. A 3600 127.0.0.1\n+ note.big.example. TXT 3600 \"big-endian, K\\195\\182ln\"\n+ windows.example. NS 3600 ns1.windows.example.\n+ windows.example. SOA 3600 ns1.windows.example. hostmaster.windows.example. 1 3600 900 604800 30\n+ ns1.windows.example. A 3600 127.0.0.1\n+ note.windows.example. TXT 3600 \"raw octets, K\\246ln \\128\"\nand 21 more","origin":"vm:{{folder}}/old/gslb.yaml","content":"cf49af8e289a863c38e35af1787bf5bf3c73e6fa7005bc7f0a0712254f895f55","id":"a87b11b528","first":"fra/ns1","at":1799157678886,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157679356}]}
  state-forms-ns1/rollouts/cf49af8e289a863c38e35af1787bf5bf3c73e6fa7005bc7f0a0712254f895f55.json.gz: '{"files":{"big.zone":"\u0000$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000b\u0000i\u0000g\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n","little.zone":"$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000l\u0000i\u0000t\u0000t\u0000l\u0000e\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n\u0000","marked.yaml":"zones:\n  forms.example: { records: marked.zone, steer: { www: web }, steer_file: names.txt }\n  little.example: { records: little.zone }\n  big.example: { records: big.zone }\n  windows.example: { records: windows.zone }\n  spaces.example: { records: spaces.zone }\n","marked.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000","names.txt":"l\u0000i\u0000s\u0000t\u0000e\u0000d\u0000 \u0000w\u0000e\u0000b\u0000\r\u0000\n\u0000","spaces.yaml":"services:\n  web:\n    policy: nearest\n    ttl: 1s\n    capacity: spill\n    pools: { fra: [192.0.2.10], iad: [198.51.100.10], sin: [203.0.113.10] }\n","spaces.zone":"$TTL 1h\r@ SOA ns1 hostmaster 1 1h 15m 1w 30s\r@ NS ns1\rns1 A 127.0.0.1\r﻿note TXT \"no-break space\"\r","windows.yaml":"\nsites:\n  fra: { title: Köln €, country: DE, capacity: { value: 400000, target: 0.8 } }\n  iad: { country: US }\n  sin: { country: SG }\n","windows.zone":"$TTL 1h ;\udcff\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"raw octets, K\udcf6ln \udc80\"\n","windrose.yaml":"include: [windows.yaml, spaces.yaml, marked.yaml]\ngeo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }] }\nhealth: { ramp: on,                }\n"}}'
  state-forms-ns1/rollouts/fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766.json.gz: '{"files":{"big.zone":"\u0000$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000b\u0000i\u0000g\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n","little.zone":"$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000l\u0000i\u0000t\u0000t\u0000l\u0000e\u0000-\u0000e\u0000n\u0000d\u0000i\u0000a\u0000n\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\n\u0000","marked.yaml":"zones:\n  forms.example: { records: marked.zone, steer: { www: web }, steer_file: names.txt }\n  little.example: { records: little.zone }\n  big.example: { records: big.zone }\n  windows.example: { records: windows.zone }\n  spaces.example: { records: spaces.zone }\n","marked.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000","names.txt":"l\u0000i\u0000s\u0000t\u0000e\u0000d\u0000 \u0000w\u0000e\u0000b\u0000\r\u0000\n\u0000","spaces.yaml":"services:\n  web:\n    policy: nearest\n    ttl: 1s\n    capacity: spill\n    pools: { fra: [192.0.2.10], iad: [198.51.100.10], sin: [203.0.113.10] }\n","spaces.zone":"$TTL 1h\r@ SOA ns1 hostmaster 1 1h 15m 1w 30s\r@ NS ns1\rns1 A 127.0.0.1\r﻿note TXT \"no-break space\"\r","windows.yaml":"\nsites:\n  fra: { title: Köln €, country: DE, capacity: { value: 400000, target: 0.8 } }\n  iad: { country: US }\n  sin: { country: SG }\n","windows.zone":"$TTL 1h ;\udcff\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"raw octets, K\udcf6ln \udc80\"\n","windrose.yaml":"include: [windows.yaml, spaces.yaml, marked.yaml]\ngeo: { databases: [../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [sin], comment: office }] }\nhealth: { ramp: { step: 30s },                }\n"}}'
  state-forms-ns1/state.json: |
    b4a55957e53ee90d0592acad06b3307ec22edbe0327ce30760134e09d81bcdb9
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.99":[1,8249,0,604800000,0,0],"web/fra/192.0.2.10":[1,3140,0,604800000,0,0],"web/iad/198.51.100.10":[1,3140,0,604800000,0,0],"web/sin/203.0.113.10":[1,3140,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1799157672414.484,"incarnation":1799157672414,"entries":{}},"roster":{},"currentAt":1799157682435}
  state-forms-ns1/token: |
    Zucqw9bY1ysV2SiSlD3UDs8elSPoZaWPjtk5iT7qLjE
  state-forms-ns1/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-mended/alarm.json: |
    a3d2fcec7cfb9a7a7fa3ca9ba318be9a7b022af95e578c27d9def619be4128fb
    {"format":1,"served":{"ipv4 ":["web"]},"timers":{}}
  state-mended/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157684802,"since":1799157684802}
    {"kind":"configuration","at":1799157684802,"server":"fra/ns1","by":"start","revision":"9712299041e0","changes":[],"error":null}
    {"kind":"served","at":1799157684802,"revision":"9712299041e0"}
    {"kind":"configuration","at":1799157690640,"server":"fra/ns1","by":"root","revision":"48b25f020932","reason":"mended","rollout":{"id":"103dda97fd","step":"apply"},"changes":["geo.networks[0].sites is [fra], was [iad]","file forms.zone changed"],"error":null}
    {"kind":"served","at":1799157690640,"revision":"48b25f020932"}
    {"kind":"running","at":1799157691193,"since":1799157684802}
  state-mended/history/configurations/48b25f020932.gz: |-
    [["{{folder}}/mended/scratch/windrose.yaml",254],["{{folder}}/mended/scratch/gslb.yaml",315],["{{folder}}/mended/scratch/windrose.yaml*revision",439]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../../state-mended
    revisions: on
    health: { vantage: fra, name: ns1, control: [] }
    control: { listen: "127.0.0.1:21314" }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    geo: { databases: [../../test.mmdb], networks: [{ prefix: 10.20.0.0/16, sites: [fra] }] }
    sites: { fra: { country: DE }, iad: { country: US } }
    services: { web: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }
    zones: { forms.example: { records: forms.zone, steer: { www: web } } }
    {"files":{"windrose.yaml":"geo: { databases: [../../test.mmdb], networks: [{ prefix: 10.20.0.0/16, sites: [fra] }] }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n","forms.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"}}
  state-mended/history/configurations/9712299041e0.gz:
    base64: W1siL3RtcC93aW5kcm9zZS1yZWxlYXNlLU43Tk9zdC9tZW5kZWQvc2NyYXRjaC93aW5kcm9zZS55YW1sIiwyNTRdLFsiL3RtcC93aW5kcm9zZS1yZWxlYXNlLU43Tk9zdC9tZW5kZWQvc2NyYXRjaC9nc2xiLnlhbWwiLDMxNl0sWyIvdG1wL3dpbmRyb3NlLXJlbGVhc2UtTjdOT3N0L21lbmRlZC9zY3JhdGNoL2Zvcm1zLnpvbmUiLDIxMF1dCmluY2x1ZGU6IGdzbGIueWFtbApsaXN0ZW46IFsiMTI3LjAuMC4xOjIxMzEzIl0Kc3RhdGVfZGlyOiAuLi8uLi9zdGF0ZS1tZW5kZWQKcmV2aXNpb25zOiBvbgpoZWFsdGg6IHsgdmFudGFnZTogZnJhLCBuYW1lOiBuczEsIGNvbnRyb2w6IFtdIH0KY29udHJvbDogeyBsaXN0ZW46ICIxMjcuMC4wLjE6MjEzMTQiIH0Kc2VydmVyOiB7IHVkcF90aHJlYWRzOiAxLCBzdG9wX2RlbGF5OiAwcywgcmVzb2x2ZXJzOiBbIjEyNy4wLjAuMToyMTMyMSJdIH0KZ2VvOiB7IGRhdGFiYXNlczogWy4uLy4uL3Rlc3QubW1kYl0sIG92ZXJyaWRlczogW3sgcHJlZml4OiAxMC4yMC4wLjAvMTYsIHNpdGVzOiBbaWFkXSB9XSB9CnNpdGVzOiB7IGZyYTogeyBjb3VudHJ5OiBERSB9LCBpYWQ6IHsgY291bnRyeTogVVMgfSB9CnNlcnZpY2VzOiB7IHdlYjogeyBwb2xpY3k6IG5lYXJlc3QsIHR0bDogMXMsIHBvb2xzOiB7IGZyYTogWzE5Mi4wLjIuMTBdLCBpYWQ6IFsxOTguNTEuMTAwLjEwXSB9IH0gfQp6b25lczogeyBmb3Jtcy5leGFtcGxlOiB7IHJlY29yZHM6IGZvcm1zLnpvbmUsIHN0ZWVyOiB7IHd3dzogd2ViIH0gfSB9Cv/+JABUAFQATAAgADEAaAANAAoAQAAgAFMATwBBACAAbgBzADEAIABoAG8AcwB0AG0AYQBzAHQAZQByACAAMQAgADEAaAAgADEANQBtACAAMQB3ACAAMwAwAHMADQAKAEAAIABOAFMAIABuAHMAMQANAAoAbgBzADEAIABBACAAMQAyADcALgAwAC4AMAAuADEADQAKAG4AbwB0AGUAIABUAFgAVAAgACIAdwBpAHQAaAAgAGEAIABtAGEAcgBrACwAIABLAPYAbABuACIADQAKAA==
  state-mended/overruled.json: |
    7c31ba8e2215ed324b7e8eb38c2cf561c71caaabd41203b8b0ea527a8e2f3003
    {"format":1,"hash":"891ee671795c"}
  state-mended/own-file: |
    {{folder}}/mended/scratch/windrose.yaml
  state-mended/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../../state-mended\nrevisions: on\nhealth: { vantage: fra, name: ns1, control: [] }\ncontrol: { listen: \"127.0.0.1:21314\" }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21321\"] }\n","{{folder}}/mended/scratch/gslb.yaml":"geo: { databases: [../../test.mmdb], overrides: [{ prefix: 10.20.0.0/16, sites: [iad] }] }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n","{{folder}}/mended/scratch/forms.zone":"\udcff\udcfe$\u0000T\u0000T\u0000L\u0000 \u00001\u0000h\u0000\r\u0000\n\u0000@\u0000 \u0000S\u0000O\u0000A\u0000 \u0000n\u0000s\u00001\u0000 \u0000h\u0000o\u0000s\u0000t\u0000m\u0000a\u0000s\u0000t\u0000e\u0000r\u0000 \u00001\u0000 \u00001\u0000h\u0000 \u00001\u00005\u0000m\u0000 \u00001\u0000w\u0000 \u00003\u00000\u0000s\u0000\r\u0000\n\u0000@\u0000 \u0000N\u0000S\u0000 \u0000n\u0000s\u00001\u0000\r\u0000\n\u0000n\u0000s\u00001\u0000 \u0000A\u0000 \u00001\u00002\u00007\u0000.\u00000\u0000.\u00000\u0000.\u00001\u0000\r\u0000\n\u0000n\u0000o\u0000t\u0000e\u0000 \u0000T\u0000X\u0000T\u0000 \u0000\"\u0000w\u0000i\u0000t\u0000h\u0000 \u0000a\u0000 \u0000m\u0000a\u0000r\u0000k\u0000,\u0000 \u0000K\u0000\udcf6\u0000l\u0000n\u0000\"\u0000\r\u0000\n\u0000"},"generation":0,"hides":"4b6aceb7a941"}
  state-mended/revision.json: |
    6f593418769361bc7b10db798b561aabf489c6498a26d20ada116f9fb4a4f129
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../../test.mmdb], networks: [{ prefix: 10.20.0.0/16, sites: [fra] }] }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n","forms.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n"}}
  state-mended/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"kind":"apply","author":"root","reason":"mended","plan":"Plan: 1 name removed (note.forms.example.); some clients of web move.\n~ web A: 0 % of clients (by population) move, but some other networks do\n- note.forms.example. TXT 3600 \"with a mark, K\\195\\182ln\"\n~ geo.networks[0].sites is [fra], was [iad]\n~ file forms.zone changed","origin":"vm:{{folder}}/mended/scratch/gslb.yaml","content":"ee4f8eb1a7663ceaf983b4d68f02302470339c865b6e14e8f0cba73f6834890a","id":"103dda97fd","first":"fra/ns1","at":1799157690029,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157690640}]}
  state-mended/rollouts/ee4f8eb1a7663ceaf983b4d68f02302470339c865b6e14e8f0cba73f6834890a.json.gz: '{"files":{"forms.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","windrose.yaml":"geo: { databases: [../../test.mmdb], networks: [{ prefix: 10.20.0.0/16, sites: [fra] }] }\nsites: { fra: { country: DE }, iad: { country: US } }\nservices: { web: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } } }\nzones: { forms.example: { records: forms.zone, steer: { www: web } } }\n"}}'
  state-mended/state.json: |
    8f11c1ee3baf476c3c69c14d433ab00b85ac45bd1315307000b4407b0cb13b70
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,6451,0,604800000,0,0],"web/iad/198.51.100.10":[1,6451,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{},"sought":0},"exchange":{"start":1799157682871.886,"incarnation":1799157682871,"entries":{}},"roster":{},"currentAt":1799157691210}
  state-mended/token: |
    HbE8InxcYGBYXz9gdy57FZxxPwPGj_mNsJgCKy3hoIU
  state-mended/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-meter-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/meter/tokens.yaml","names":{"8409277a5a60699b7c7f0ca7ac575e7299e334754abe4edd167c935cf107a84d":"ci"},"revocations":{}},"signOuts":{}}
  state-meter-ns1/alarm.json: |
    ec239840ca37cf063afde7c6551f7c972326efc2ae7c7fc1c80c0cb8ee5af429
    {"format":1,"served":{"ipv4 ":["pair","sampled","replica","own","app","city","gone"]},"timers":{"replica ipv4   ":45000}}
  state-meter-ns1/availability/2027-01-05.jsonl.gz: |
    ["pair",null,[52015,4009,0,0],[["fra",52015,8011]],[["fra",null,50425,50445,4009]]	,[[50410,50420,[1083,0,0,0],[["fra",1083,0]],[]],[50420,50440,[20000,3005,0,0],[["fra",20000,3005]],[["fra",null,50425,50439,3005]]],[50440,50460,[20000,1004,0,0],[["fra",20000,3004]],[["fra",null,50443,50445,1004]]],[50460,50470,[10000,0,0,0],[["fra",10000,2002]],[]],[50470,50480,[932,0,0,0],[["fra",932,0]],[]]]]
    ["sampled",null,[52015,8002,0,0],[["fra",52015,18003],["iad",52015,0]],[["fra","fra-20270105T140111Z",50431,50439,8002]]	,[[50410,50420,[1083,0,0,0],[["fra",1083,0],["iad",1083,0]],[]],[50420,50440,[20000,8002,0,0],[["fra",20000,9090],["iad",20000,0]],[["fra","fra-20270105T140111Z",50431,50439,8002]]],[50440,50460,[20000,0,0,0],[["iad",20000,0],["fra",20000,4912]],[]],[50460,50470,[10000,0,0,0],[["fra",10000,4001],["iad",10000,0]],[]],[50470,50480,[932,0,0,0],[["fra",932,0],["iad",932,0]],[["fra","fra-20270105T140111Z",50471,50471,0]]]]]
    ["replica",null,[52015,52015,0,0],[["fra",52015,52015]],[["fra",null,50419,50471,52015]]	,[[50410,50420,[1083,1083,0,0],[["fra",1083,1083]],[["fra",null,50419,50420,1083]]],[50420,50440,[20000,20000,0,0],[["fra",20000,20000]],[["fra",null,50420,50440,20000]]],[50440,50460,[20000,20000,0,0],[["fra",20000,20000]],[["fra",null,50440,50460,20000]]],[50460,50470,[10000,10000,0,0],[["fra",10000,10000]],[["fra",null,50460,50470,10000]]],[50470,50480,[932,932,0,0],[["fra",932,932]],[["fra",null,50470,50471,932]]]]]
    ["own",null,[52015,0,0,0],[["fra",52015,0]],[]	,[[50410,50420,[1083,0,0,0],[["fra",1083,0]],[]],[50420,50440,[20000,0,0,0],[["fra",20000,0]],[]],[50440,50460,[20000,0,0,0],[["fra",20000,0]],[]],[50460,50470,[10000,0,0,0],[["fra",10000,0]],[]],[50470,50480,[932,0,0,0],[["fra",932,0]],[]]]]
    ["gone",null,[50017,3999,1998,1998],[["iad",50017,1993]],[["iad","iad-20270105T140021Z",50421,50427,3999]]	,[[50410,50420,[1083,0,0,0],[["iad",1083,0]],[]],[50420,50440,[18002,3999,1998,1998],[["iad",18002,1993]],[["iad","iad-20270105T140021Z",50421,50427,3999]]],[50440,50460,[20000,0,0,0],[["iad",20000,0]],[]],[50460,50470,[10000,0,0,0],[["iad",10000,0]],[]],[50470,50480,[932,0,0,0],[["iad",932,0]],[]]]]
  state-meter-ns1/failed-shares.json: |
    604ea11fd873a2fde6c885fc0ce2f3e405c8c8b95c040fb00fa2b882e58b8c2a
    {"format":1,"at":1799157671729,"timers":[["replica",[["ipv4   false  ",{"windows":[{"share":0.8234527382796676,"highMs":50024},{"share":0.29307686103692165,"highMs":40023}],"proof":1.0793568464730288,"mean":1,"meanMs":52025,"calmMs":0,"chanceMs":24036,"isFiring":false}]]]]}
  state-meter-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157618901,"since":1799157618901}
    {"kind":"configuration","at":1799157618902,"server":"fra/ns1","by":"start","revision":"10ee8e902d04","changes":[],"error":null}
    {"kind":"served","at":1799157618902,"revision":"10ee8e902d04"}
    {"kind":"transition","endpoint":"replica/fra/127.0.0.1","from":"unknown","to":"down","isPassive":true,"at":1799157619022,"reason":"status 200, passive","sequence":1799157619022}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.51","from":"unknown","to":"up","at":1799157619076,"reason":"exit code 0","sequence":1799157619076}
    {"kind":"transition","endpoint":"sampled/fra/192.0.2.60","from":"unknown","to":"up","at":1799157619116,"reason":"exit code 0","sequence":1799157619116}
    {"kind":"transition","endpoint":"sampled/iad/198.51.100.60","from":"unknown","to":"up","at":1799157619170,"reason":"exit code 0","sequence":1799157619170}
    {"kind":"transition","endpoint":"own/fra/127.0.0.1","from":"unknown","to":"up","at":1799157619187,"reason":"status 200","sequence":1799157619187}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"unknown","to":"up","at":1799157619200,"reason":"pushed ok","sequence":1799157619200}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"up","to":"down","at":1799157621018,"reason":"fire","sequence":1799157621018}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.50","from":"unknown","to":"up","at":1799157621904,"reason":"exit code 0","sequence":1799157621904}
    {"kind":"transition","endpoint":"gone/iad/198.51.100.90","from":"down","to":"up","at":1799157625252,"reason":"pushed ok","sequence":1799157625252}
    {"kind":"override","at":1799157623273,"override":{"id":"cae0acc8c5","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1799157623273,"expiresAt":1799161223273}}
    {"kind":"override","at":1799157625259,"override":{"id":"cae0acc8c6","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1799157625259,"expiresAt":1799244025259,"deploy":{"sick":[]}}}
    {"kind":"clearing","at":1799157625229,"clearing":{"id":"cae0acc8c5","by":"root","at":1799157625229}}
    {"kind":"shares","at":1799157628902,"shares":[]}
    {"kind":"problem","at":1799157628902,"action":"began","problem":"service_unhealthy","level":"error","subject":"replica","message":"service replica has passive endpoints, but no active one, answering fra anyway"}
    {"kind":"transition","endpoint":"sampled/fra/192.0.2.60","from":"up","to":"flapping","at":1799157638844,"reason":"unreliable: about 45 % of its probes failed recently","sequence":1799157638844}
    {"kind":"transition","endpoint":"pair/fra/192.0.2.50","from":"up","to":"flapping","at":1799157643861,"reason":"unreliable: about 50 % of its probes failed recently; left out of the answers","sequence":1799157643861}
    {"kind":"running","at":1799157671755,"since":1799157618901}
  state-meter-ns1/history/configurations/10ee8e902d04.gz: |
    [["{{folder}}/meter/ns1.yaml",582],["{{folder}}/meter/services.yaml",1230],["{{folder}}/meter/scratch/more.yaml",207],["{{folder}}/meter/meter.zone",92]]
    include: [services.yaml, scratch/more.yaml]
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-meter-ns1
    check_defaults: { interval: 2s, timeout: 1900ms, fall: 10, keep_connection: 10m, when_unreliable: avoid, vantages: all }
    geo: { databases: [../test.mmdb] }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: meter
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    sites: { fra: { at: [50.11, 8.68] }, fra2: { at: [50.1, 8.75] }, iad: { country: US } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      share: { type: command, command: [probe], quick_samples: off }
      quick: { type: command, command: [third], interval: 5s, timeout: 4s, fast_interval: 1s, fall: 10 }
      role: { type: http, port: 21316, expect: { status: [204] }, passive_when: { status: [200], body: ok } }
      own: { type: http, port: 21316, rise: 1, keep_connection: off, vantages: reached }
    services:
      pair: { policy: all, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50, 192.0.2.51] } }
      sampled: { policy: failover, ttl: 1s, checks: [quick], pools: { fra: [192.0.2.60], iad: [198.51.100.60] } }
      replica: { policy: all, ttl: 1s, checks: [role], pools: { fra: [127.0.0.1] } }
      own: { policy: all, ttl: 1s, checks: [own], pools: { fra: [127.0.0.1] } }
      app: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.70], iad: [198.51.100.70] } }
      city:
        policy: [{ nearest: { tolerance: 50km } }, weighted]
        pools: { fra: [192.0.2.80], fra2: [192.0.2.81], iad: [198.51.100.80] }
    zones:
      meter.example:
        records: meter.zone
        steer: { pair: pair, sampled: sampled, replica: replica, own: own, app: app, city: city }
    services: { gone: { policy: all, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.90] } } }
    zones: { gone.example: { records: "{{folder}}/meter/meter.zone", steer: { www: gone } } }
    $TTL 1h
    @ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s
    @ NS ns1.elsewhere.example.
  state-meter-ns1/incidents/020d3a58f509dd20ffe0e4f0.json: '{"format":1,"server":"fra/ns1","savedAt":1799157671743,"incident":{"id":"fra-20270105T140111Z","site":"fra","reason":"about 45 % of its probes failed recently","awaitsReason":false,"firstFailureAt":1799157671378,"downAt":1799157671378,"worseAt":1799157671378,"cachesExpireAt":1799157672378,"watchingSince":1799157618836,"services":[{"service":"sampled","moved":[{"to":"iad","share":1}],"partialUntil":null,"outages":[{"seenAt":1799157671378,"began":{"earliest":null,"latest":1799157671378},"reason":"about 45 % of its probes failed recently","awaitsReason":false,"isPartial":true,"isDown":false,"reach":0,"ttlMs":1000,"leftAt":1799157671378,"isUnreliable":true}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157671378}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[],"actions":[],"pages":[]}'
  state-meter-ns1/incidents/b05745c0d690f02d5b676ba1.json: '{"format":1,"server":"fra/ns1","savedAt":1799157625257,"incident":{"id":"iad-20270105T140021Z","site":"iad","reason":"fire","awaitsReason":false,"firstFailureAt":1799157621017,"downAt":1799157621020,"worseAt":1799157621020,"cachesExpireAt":1799157624280,"watchingSince":1799157618836,"services":[{"service":"gone","moved":[],"outages":[{"seenAt":1799157621020,"began":{"earliest":null,"latest":1799157621017},"reason":"fire","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157623280,"ended":{"earliest":1799157621017,"latest":1799157625254}}],"unserved":[{"clients":"gone","groups":["ipv4 "],"isCause":true,"began":{"earliest":null,"latest":1799157621017},"seenAt":1799157621020,"ended":{"earliest":1799157621017,"latest":1799157625254}}],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157621020}],"full":[],"upAt":1799157625254,"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"gone","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":null,"share":1}]}}],"actions":[{"at":1799157623273,"by":"root","text":"down of gone/iad made: move"},{"at":1799157625229,"by":"root","text":"down of gone/iad cleared: move"}],"pages":[]}'
  state-meter-ns1/migrated.json: |
    2cf1d12154d06dc1d48d22f77286398740b235b5789195811357e25e8dbb4ae0
    {"format":1,"done":["redis://127.0.0.1:21312 meter"]}
  state-meter-ns1/own-file: |
    {{folder}}/meter/ns1.yaml
  state-meter-ns1/renewals.json: |
    4bbce077d619dd8a3688c0dd0da4c8490a099c7e33b024592ceaced684e9ad05
    {"format":1,"renewals":{"cae0acc8c6":{"count":0,"isLast":false}}}
  state-meter-ns1/state.json: |
    14128535f8c33ecacafd1c9df3c1fd04afd7fca8279f3a5f8de2747fb1b15efc
    {"format":1,"verdicts":{"":{"pair/fra/192.0.2.50":[1,49856,0,604800000,0,0],"pair/fra/192.0.2.51":[1,52685,0,604800000,0,0],"sampled/fra/192.0.2.60":[1,52644,0,604800000,0,0],"sampled/iad/198.51.100.60":[1,52593,0,604800000,0,0],"replica/fra/127.0.0.1":[2,52739,0,604800000,0,0,0,"now"],"own/fra/127.0.0.1":[1,52573,0,604800000,0,0],"app/fra/192.0.2.70":[1,52914,0,604800000,0,0],"app/iad/198.51.100.70":[1,52914,0,604800000,0,0],"city/fra/192.0.2.80":[1,52914,0,604800000,0,0],"city/fra2/192.0.2.81":[1,52914,0,604800000,0,0],"city/iad/198.51.100.80":[1,52914,0,604800000,0,0],"gone/iad/198.51.100.90":[1,46507,1,50742,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{"gone/iad":{"ipv4":[1,46507,1,50742,0,0]}},"unreliable":{"pools":{"sampled/fra ipv4":{"memory":[2,32921,1,32921,0,0],"reaction":"avoided","percent":44}},"excused":{},"moves":{"pair/fra/192.0.2.50":{"serial":1,"from":0,"to":1,"at":-27900,"isRecovery":false,"backoffs":[],"lost":"0"},"sampled/fra ipv4":{"serial":1,"from":0,"to":1,"at":-32921,"isRecovery":false,"backoffs":[],"lost":""}},"overloads":{}},"overrides":{"made":[{"id":"cae0acc8c5","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1799157623273,"expiresAt":1799161223273},{"id":"cae0acc8c6","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1799157625259,"expiresAt":1799244025259,"deploy":{"sick":[]}}],"cleared":[{"id":"cae0acc8c5","by":"root","at":1799157625229}]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"4f03df95a6ab59b61d4b17355b1a0bc9":["ok","",46509,1799157625251,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":["127.0.0.1","192.0.2.51","192.0.2.60","198.51.100.60","192.0.2.50"],"control":[],"list":"63df1a77b448c296","words":"VQU=","scores":{"46f7dc8969dead65a8a0f40b293ed00c":{"points":350,"isUnreliable":true,"probes":12.317902926254902,"failures":6.221163094068132,"percent":51},"e72c8e41fa929778158ab6a56f817257":{"points":288,"isUnreliable":false,"probes":11.548880536994798,"failures":4.458528754195581,"percent":43,"isQuick":true,"earlyPercent":44}}},"exchange":{"start":1799157617912.601,"incarnation":1799157617912,"entries":{}},"roster":{},"currentAt":1799157671759}
  state-meter-ns1/token: |
    otyTSE7ugO-vrQCmLjHfMkdAh12w31WOnBzXo62LlgA
  state-meter-ns1/tracked-incidents.json: |
    c513edb4783c38c804743733671d2b0133c0c8361cb7451e6ba3134a40a1c4f4
    {"format":1,"ids":["fra-20270105T140111Z","iad-20270105T140021Z"]}
  state-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens.yaml","names":{"caae8750409f67e301f5bd8ea280269cbbf58a7163492c4fbbfb1fa53c52afd9":"admin","7375a08a0f5060134dc2159d467d1e371c7da110afadc98961c33d532b1cd19d":"asg","75f07ca78f38f7755030eb2108dd7dec2aa46b64596583f3259a8c869e47e837":"pager","168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747":"expiring","eca2bbac97ba8877861bed1a468effc04fdfe67d7d922098d10cfa751e2d5471":"expired","d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4":"left","52dbbfde17e10fe7a5a978f7594b55e70bc797aba235843c7a24a3b2eaebd2ce":"retired"},"revocations":{"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958":"8fb18085bf826820"}},"signOuts":{"168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747":[1799200694923]}}
  state-ns1/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns1/aliases.json: |
    d4d2d436e4d361bf12f58a26d6af813146b2faeec7c67474ba4316ddcf3e483d
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1799157466674}]}
  state-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157466523,"since":1799157466523}
    {"kind":"configuration","at":1799157466523,"server":"fra/ns1","by":"start","revision":"44752cd6eab4","changes":[],"error":null}
    {"kind":"served","at":1799157466523,"revision":"44752cd6eab4"}
    {"kind":"configuration","at":1799157470144,"server":"fra/ns1","by":"root","revision":"608893bc43e5","reason":"first","rollout":{"id":"541c89a94f","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157470144,"revision":"608893bc43e5"}
    {"kind":"configuration","at":1799157473351,"server":"fra/ns1","by":"root","revision":"ee901a1d8ae0","reason":"second","rollout":{"id":"186b6d965a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157473351,"revision":"ee901a1d8ae0"}
    {"kind":"configuration","at":1799157475173,"server":"fra/ns1","by":"root","revision":"3cf638b55c7b","reason":"third","rollout":{"id":"dac8e2faee","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157475173,"revision":"3cf638b55c7b"}
    {"kind":"configuration","at":1799157476045,"server":"fra/ns1","by":"root","revision":"ee901a1d8ae0","reason":"back","rollout":{"id":"ab12c56950","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157476045,"revision":"ee901a1d8ae0"}
    {"kind":"shares","at":1799157476523,"shares":[]}
    {"kind":"problem","at":1799157476523,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"problem","at":1799157486524,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1799157488777,"override":{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777}}
    {"kind":"override","at":1799157489573,"override":{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573}}
    {"kind":"override","at":1799157490270,"override":{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270}}
    {"kind":"override","at":1799157491583,"override":{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1799157491804,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}}
    {"kind":"override","at":1799157491804,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}}
    {"kind":"clearing","at":1799157489213,"clearing":{"id":"098bcfcf2f","by":"root","at":1799157489213}}
    {"kind":"problem","at":1799157496528,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1799157496528,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1799157515005,"since":1799157466523}
  state-ns1/history/configurations/3cf638b55c7b.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1904]]
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n"}}
  state-ns1/history/configurations/44752cd6eab4.gz: |
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    listed web
    old near
    moved near
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-ns1/history/configurations/608893bc43e5.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1904]]
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n"}}
  state-ns1/history/configurations/ee901a1d8ae0.gz: |-
    [["{{folder}}/shop/ns1.yaml",489],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns1.yaml*revision",1905]]
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-ns1
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/history/sources/2027-01-05.jsonl: |
    {"kind":"source","at":1799157468662,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468729,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468734,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468734,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476580,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476604,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476623,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476663,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476682,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477091,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477151,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477173,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1799157477145]],"reweighted":[]}
    {"kind":"source","at":1799157477442,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477464,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157488492,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1799157477089]],"reweighted":[]}
    {"kind":"source","at":1799157489365,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1799157476603]],"reweighted":[]}
  state-ns1/instructions.json: |
    9fb4eafb38231f5de7c27f4b78eaef5a740a5fe987691dad664c8b816ea119f9
    {"format":1,"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]}}
  state-ns1/migrated.json: |
    38ebc12a800191c914730d5694fc291e9202105d201f698c56f21f8fe319aa2b
    {"format":1,"done":["redis://127.0.0.1:21312 shop"]}
  state-ns1/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns1/overruled.json: |
    1ed320c706411b87cbab449a9b558bcda651ede96ff635e422eb4fef735533de
    {"format":1,"hash":"3ea1d1f40a04"}
  state-ns1/own-file: |
    {{folder}}/shop/ns1.yaml
  state-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21313\"]\nstate_dir: ../state-ns1\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: shop\n  vantage: fra\n  name: ns1\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21314\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21317\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"3ea1d1f40a04"}
  state-ns1/revision.json: |
    996741fe625bd8cf0243de5bcf4499825101fa512f8501a34244890c76cc20ad
    {"format":1,"files":{"windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n"}}
  state-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 186b6d965a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ab12c56950","first":"fra/ns1","at":1799157476006,"parent":"dac8e2faee","knew":["dac8e2faee","186b6d965a","541c89a94f"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157476285},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"dac8e2faee","first":"fra/ns1","at":1799157475059,"parent":"186b6d965a","knew":["186b6d965a","541c89a94f"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157475466},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"186b6d965a","first":"fra/ns1","at":1799157473179,"parent":"541c89a94f","knew":["541c89a94f"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157473632},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 73.5 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 73.5 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"541c89a94f","first":"fra/ns1","at":1799157469852,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157471091}]}
  state-ns1/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns1/sources.jsonl: |
    {"savedAt":1799157468743,"silentMs":9,"horizon":{"marks":{},"latest":{"iad/ns2":1799157468716}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1799157468599],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1799157468598,"writtenAt":1799157468597,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1799157768597,"own":{"seenAt":1799157468659}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704,"own":{"seenAt":1799157468729}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673,"own":{"seenAt":1799157468732}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716,"own":{"seenAt":1799157468732}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704,"own":{"seenAt":1799157468729}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673,"own":{"seenAt":1799157468732}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716,"own":{"seenAt":1799157468732}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1799157476574,1799157476574],"at":1799157476574,"writtenAt":1799157476573,"server":"fra/ns1","author":"asg","own":{"seenAt":1799157476574}}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1799157476603],"at":1799157476603,"writtenAt":1799157476603,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476603}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1799157476617],"at":1799157476617,"writtenAt":1799157476617,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476617}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1799161076636}],"since":[1799157476617],"at":1799157476637,"writtenAt":1799157476636,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476638,"held":[{"address":"198.51.100.26","until":1799161076638,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1799157476658],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1799157476658}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","staleAt":1825077476657,"own":{"seenAt":1799157476658}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1799157476678,1799157476678],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1799157476678}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476678}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"own":{"seenAt":1799157477089,"endsAt":1799157487089}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1799157477145],"at":1799157477145,"writtenAt":1799157477145,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1799157477145},"others":[0,0]},"own":{"seenAt":1799157477145}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1799157477167,"writtenAt":1799157477167,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.28":1799157477167},"others":[0,0]},"own":{"seenAt":1799157477167}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1799157477439],"at":1799157477439,"writtenAt":1799157477439,"server":"fra/ns1","author":"root","expiresAt":1825077477439,"isLeasedOnly":true,"own":{"seenAt":1799157477439,"endsAt":1825077477439}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1799157477462],"at":1799157477462,"writtenAt":1799157477462,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.25":1799157477462,"192.0.2.28":1799157477167},"others":[0,0]},"own":{"seenAt":1799157477462}}
    {"savedAt":1799157479560,"silentMs":2073}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"own":{"seenAt":1799157477089,"endsAt":1799157487089}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1799157477089}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1799157489345,"writtenAt":1799157489334,"server":"fra/ns1","author":"admin","forcedAt":1799157489345,"own":{"seenAt":1799157489345}}
    {"savedAt":1799157489571,"silentMs":292}
    {"savedAt":1799157499599,"silentMs":1084}
    {"savedAt":1799157509603,"silentMs":1088}
  state-ns1/state.json: |
    adf55b123989f3cb0d31a498f9f248fecfaeca6e59f5a788d497c201ea12b87f
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,48582,0,604800000,0,0],"web/iad/198.51.100.10":[1,48582,0,604800000,0,0],"web/sin/203.0.113.10":[1,48582,0,604800000,0,0],"web/sin/203.0.113.11":[1,48582,0,604800000,0,0],"near/fra/192.0.2.40":[1,48582,0,604800000,0,0],"near/iad/198.51.100.40":[1,48582,0,604800000,0,0],"near/sin/203.0.113.40":[1,48582,0,604800000,0,0],"app/fra/192.0.2.50":[1,48582,0,604800000,0,0],"few/fra/192.0.2.90":[1,48582,0,604800000,0,0],"few/fra/192.0.2.91":[1,48582,0,604800000,0,0],"few/iad/198.51.100.90":[1,48582,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,48582,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,38221,0,604800000,0,0],"web/iad/198.51.100.33":[1,46372,0,604800000,0,0],"web/iad/198.51.100.34":[1,46372,0,604800000,0,0],"web/fra/192.0.2.32":[1,46303,0,604800000,0,0],"web/fra/192.0.2.31":[1,46292,0,604800000,0,0],"web/fra/192.0.2.34":[1,46292,0,604800000,0,0],"web/fra/192.0.2.21":[1,38543,0,604800000,0,0],"web/fra/192.0.2.22":[1,38543,0,604800000,0,0],"web/iad/198.51.100.24":[1,38153,0,604800000,0,0],"web/iad/198.51.100.26":[1,38543,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,38221,0,604800000,0,0],"web/fra/192.0.2.35":[1,38543,0,604800000,0,0],"web/fra/192.0.2.36":[2,38543,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,48491,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,48491,0,604800000,0,0],"web/fra/192.0.2.25":[1,38153,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777},{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799762291804,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799762291804,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799762291804,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}],"cleared":[{"id":"098bcfcf2f","by":"root","at":1799157489213}],"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"a816356c1eb451ed","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1799157477475,"expiresAt":1799161077475}],"cleared":[]},"revoked":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1799157464423.578,"incarnation":1799157464423,"entries":{"server:iad/ns2":"{\"format\":1,\"life\":1799157464704,\"beat\":64,\"start\":1799157464704.986,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":6,\"listsb\":4,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"revisions\":5,\"rollouts\":16,\"tokens\":3,\"readings\":3,\"incidents\":1,\"days\":1,\"traffic\":1},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.7.0\",\"commit\":\"7a15fd1dee92\",\"time\":1799157510000,\"revision\":\"ee901a1d8ae0\",\"bareRevision\":\"8157fadd5511\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1799157489594,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":46087,\"trusts\":\"vtGEd ex9jn LXstk\",\"queries\":{\"answered\":0.045419350436537304,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"uptime\":47876,\"steady\":46087,\"places\":[\"fra\",\"iad\"]}}\nIitEobGlY3W7TM6HUpKA2maQKUaSxoNanArIiUnEi1UJNXMC2HTvy7Nzm70cbtn8kOiRG7T6TN9+nfson0xfDQ=="}},"roster":{"server:iad/ns2":{"at":1799157514514,"left":false}},"currentAt":1799157515032}
  state-ns1/token: |
    gJV2JBGVQHD0sg8-6Ql6_7GHWK2McGIkfmkRNp5H7XY
  state-ns1/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns1/traffic.json: |
    5714615f10fd4215a66aedef5e20c2710d95d608e6bc73a8428103b876372ff3
    {"format":1,"at":1799157515023,"firstAt":1799157466517,"ledger":{"hour":{"series":[[1799157420000,{"queries":[["",1]],"sites":[["fra",1]]}],[1799157480000,{"queries":[["",1]]}]],"lists":[[1799157300000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1799156700000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1799154000000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1799154000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"lists":[[1799150400000,{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}],"others":[["iad/ns2",{"at":1799157510695,"firstAt":1799157495670,"spans":{"hour":{"series":[[1799157480000,{"queries":[["",2]]}]],"since":1799157300000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1799156700000,{"queries":[["",2]]}]],"since":1799154000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1799154000000,{"queries":[["",2]]}]],"since":1799150400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}]]}
  state-ns2/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/shop/tokens-ns2.yaml","names":{"caae8750409f67e301f5bd8ea280269cbbf58a7163492c4fbbfb1fa53c52afd9":"admin","7375a08a0f5060134dc2159d467d1e371c7da110afadc98961c33d532b1cd19d":"asg","75f07ca78f38f7755030eb2108dd7dec2aa46b64596583f3259a8c869e47e837":"pager","168673e85f7a219c2cf062a945191709913e9bb525f017dd86c934e6de9c7747":"expiring","eca2bbac97ba8877861bed1a468effc04fdfe67d7d922098d10cfa751e2d5471":"expired","0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958":"returned","52dbbfde17e10fe7a5a978f7594b55e70bc797aba235843c7a24a3b2eaebd2ce":"retired"},"revocations":{"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4":"3ad1ea4b523e378c"}},"signOuts":{}}
  state-ns2/alarm.json: |
    37612c78f8fd1f0b01e07bc4b4fb62737b6b1ee651b775d9f4cc18f681421c79
    {"format":1,"served":{"ipv4 ":["web","near","few","cdn","cart.apps.shop.example"],"ipv6 ":["cdn"]},"timers":{}}
  state-ns2/aliases.json: |
    cc23e5523e30443c581910427f92bfe6280680dcc241565a7b63ffce831c5adb
    {"format":1,"aliases":[{"key":"\u0004edge\u0003cdn\u0007example\u0000","addresses":["192.0.2.61","192.0.2.62"],"ttl":3600,"resolvedAt":1799157466738}]}
  state-ns2/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157466577,"since":1799157466577}
    {"kind":"configuration","at":1799157466577,"server":"iad/ns2","by":"start","revision":"44752cd6eab4","changes":[],"error":null}
    {"kind":"served","at":1799157466577,"revision":"44752cd6eab4"}
    {"kind":"configuration","at":1799157471033,"server":"iad/ns2","by":"root","revision":"608893bc43e5","reason":"first","rollout":{"id":"541c89a94f","step":"apply"},"services":[],"changes":["guarantees added","file names.txt changed","file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157471033,"revision":"608893bc43e5"}
    {"kind":"configuration","at":1799157473578,"server":"iad/ns2","by":"root","revision":"ee901a1d8ae0","reason":"second","rollout":{"id":"186b6d965a","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157473578,"revision":"ee901a1d8ae0"}
    {"kind":"configuration","at":1799157475412,"server":"iad/ns2","by":"root","revision":"3cf638b55c7b","reason":"third","rollout":{"id":"dac8e2faee","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157475412,"revision":"3cf638b55c7b"}
    {"kind":"configuration","at":1799157476285,"server":"iad/ns2","by":"root","revision":"ee901a1d8ae0","reason":"back","rollout":{"id":"ab12c56950","step":"apply"},"services":[],"changes":["file shop.zone changed"],"error":null}
    {"kind":"served","at":1799157476285,"revision":"ee901a1d8ae0"}
    {"kind":"shares","at":1799157476578,"shares":[]}
    {"kind":"problem","at":1799157476578,"action":"began","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"problem","at":1799157486577,"action":"began","problem":"source_failing","level":"warn","subject":"web/iad/shrunk","message":"source shrunk of web/iad suddenly lists less than half as many endpoints; keeping 1 healthy endpoint for 60 min"}
    {"kind":"override","at":1799157488777,"override":{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777}}
    {"kind":"override","at":1799157489573,"override":{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573}}
    {"kind":"override","at":1799157490270,"override":{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270}}
    {"kind":"override","at":1799157491583,"override":{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1799157491804,"override":{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}}
    {"kind":"override","at":1799157491804,"override":{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}}
    {"kind":"clearing","at":1799157489213,"clearing":{"id":"098bcfcf2f","by":"root","at":1799157489213}}
    {"kind":"problem","at":1799157496596,"action":"began","problem":"guarantee_broken","level":"error","subject":"guarantees[0]","message":"guarantees[0] is broken: Germany gets no healthy address when iad is down (service near, client 5.0.0.0/24, A)"}
    {"kind":"problem","at":1799157496596,"action":"ended","problem":"guarantee_unproven","level":"warn","subject":"guarantees[0]","message":"guarantees[0] is not proven: service near: near/fra/192.0.2.40 has no check, so it would stay in the answers when its site is down"}
    {"kind":"running","at":1799157514983,"since":1799157466577}
  state-ns2/history/configurations/3cf638b55c7b.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1904]]
    listen: ["127.0.0.1:21319"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21320", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/44752cd6eab4.gz: |
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/names.txt",31],["{{folder}}/shop/counted.zone",70],["{{folder}}/shop/shop.zone",90]]
    listen: ["127.0.0.1:21319"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21320", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    listed web
    old near
    moved near
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "own file"
  state-ns2/history/configurations/608893bc43e5.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1904]]
    listen: ["127.0.0.1:21319"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21320", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/configurations/ee901a1d8ae0.gz: |-
    [["{{folder}}/shop/ns2.yaml",493],["{{folder}}/shop/services.yaml",1287],["{{folder}}/shop/geofeed.csv",19],["{{folder}}/shop/ns2.yaml*revision",1905]]
    listen: ["127.0.0.1:21319"]
    state_dir: ../state-ns2
    revisions: on
    include: [services.yaml]
    geo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: shop
      vantage: iad
      name: ns2
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-iad-ns2.pem
    control: { listen: "127.0.0.1:21320", tokens: tokens-ns2.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21317"] }
    sites:
      fra: { country: DE, capacity: 400000 }
      iad: { country: US, capacity: 400000 }
      sin: { country: SG, capacity: 400000 }
    services:
      web:
        policy: all
        ttl: 1s
        pools:
          fra:
            endpoints: [192.0.2.10]
            sources:
              plain: { file: scratch/plain.txt }
              sd: { file: scratch/targets.json, labels: { job: web } }
              yaml: { file: scratch/targets.yaml }
          iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }
          sin: [203.0.113.10, 203.0.113.11]
      near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }
      app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }
      few:
        policy: failover
        ttl: 1s
        pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }
      cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }
    zones:
      counted.example: { records: counted.zone }
      shop.example:
        records: shop.zone
        steer: { www: web, near: near, few: few, cdn: cdn }
        steer_file: names.txt
        templates: { "*.apps": app }
        acme: [www]
        updates:
          - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }
          - { tsig: acme.key, acme: on }
    10.40.0.0/16,US,,,
    {"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/history/sources/2027-01-05.jsonl: |
    {"kind":"source","at":1799157468628,"service":"web","site":"iad","source":"srv:consul","by":"_web._tcp.cdn.example.","added":["198.51.100.33","198.51.100.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468689,"service":"web","site":"fra","source":"file:plain","by":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","added":["192.0.2.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468706,"service":"web","site":"fra","source":"file:sd","by":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","added":["192.0.2.32"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157468727,"service":"web","site":"fra","source":"file:yaml","by":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","added":["192.0.2.34"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476587,"service":"web","site":"fra","source":"asg","by":"asg","added":["192.0.2.21","192.0.2.22"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476609,"service":"web","site":"fra","source":"gone","by":"admin","added":["192.0.2.29"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476621,"service":"web","site":"iad","source":"shrunk","by":"admin","added":["198.51.100.26"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476685,"service":"cart.apps.shop.example","site":"iad","source":"cluster","by":"admin","added":["198.51.100.23"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157476702,"service":"web","site":"fra","source":"pods","by":"admin","added":["192.0.2.35","192.0.2.36"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477096,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"root","added":["198.51.100.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477156,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.28"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477177,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":[],"removed":[["192.0.2.28",1,1799157477145]],"reweighted":[]}
    {"kind":"source","at":1799157477449,"service":"web","site":"iad","source":"endpoint:198.51.100.24","by":"root","added":["198.51.100.24"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157477472,"service":"web","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.25"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157488561,"service":"web","site":"iad","source":"endpoint:198.51.100.28","by":"","added":[],"removed":[["198.51.100.28",1,1799157477089]],"reweighted":[]}
    {"kind":"source","at":1799157489369,"service":"web","site":"fra","source":"gone","by":"admin","added":[],"removed":[["192.0.2.29",1,1799157476603]],"reweighted":[]}
  state-ns2/instructions.json: |
    9fb4eafb38231f5de7c27f4b78eaef5a740a5fe987691dad664c8b816ea119f9
    {"format":1,"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}],"revoked":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]}}
  state-ns2/migrated.json: |
    38ebc12a800191c914730d5694fc291e9202105d201f698c56f21f8fe319aa2b
    {"format":1,"done":["redis://127.0.0.1:21312 shop"]}
  state-ns2/overridden.json: |
    9cec558103282d468626369c2107c08a35d15bacccbda121b52b24ed103a63b6
    {"format":1,"configured":["web/sin/203.0.113.10"]}
  state-ns2/overruled.json: |
    1ed320c706411b87cbab449a9b558bcda651ede96ff635e422eb4fef735533de
    {"format":1,"hash":"3ea1d1f40a04"}
  state-ns2/own-file: |
    {{folder}}/shop/ns2.yaml
  state-ns2/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"listen: [\"127.0.0.1:21319\"]\nstate_dir: ../state-ns2\nrevisions: on\ninclude: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: shop\n  vantage: iad\n  name: ns2\n  control: []\n  keys: keys/fleet.yaml\n  signing_key: keys/server-iad-ns2.pem\ncontrol: { listen: \"127.0.0.1:21320\", tokens: tokens-ns2.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21317\"] }\n","{{folder}}/shop/services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","{{folder}}/shop/geofeed.csv":"10.40.0.0/16,US,,,\n","{{folder}}/shop/names.txt":"listed web\nold near\nmoved near\n","{{folder}}/shop/counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","{{folder}}/shop/shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"own file\"\n"},"generation":0,"hides":"3ea1d1f40a04"}
  state-ns2/revision.json: |
    bac1ec04bf97fa890055c84568406c73756df204a34c618c5625e2c64124464f
    {"format":1,"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}
  state-ns2/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 186b6d965a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ab12c56950","first":"fra/ns1","at":1799157476006,"parent":"dac8e2faee","knew":["dac8e2faee","186b6d965a","541c89a94f"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157476285},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"dac8e2faee","first":"fra/ns1","at":1799157475059,"parent":"186b6d965a","knew":["186b6d965a","541c89a94f"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157475466},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"186b6d965a","first":"fra/ns1","at":1799157473179,"parent":"541c89a94f","knew":["541c89a94f"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157473632},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 73.5 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 73.5 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:{{folder}}/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"541c89a94f","first":"fra/ns1","at":1799157469852,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157471091}]}
  state-ns2/rollouts/014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"first revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"third revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/rollouts/e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8.json.gz: '{"files":{"counted.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n","names.txt":"listed web\nnew near\nmoved web\n","services.yaml":"sites:\n  fra: { country: DE, capacity: 400000 }\n  iad: { country: US, capacity: 400000 }\n  sin: { country: SG, capacity: 400000 }\nservices:\n  web:\n    policy: all\n    ttl: 1s\n    pools:\n      fra:\n        endpoints: [192.0.2.10]\n        sources:\n          plain: { file: scratch/plain.txt }\n          sd: { file: scratch/targets.json, labels: { job: web } }\n          yaml: { file: scratch/targets.yaml }\n      iad: { endpoints: [198.51.100.10], sources: { consul: { srv: _web._tcp.cdn.example } } }\n      sin: [203.0.113.10, 203.0.113.11]\n  near: { policy: nearest, ttl: 1s, pools: { fra: [192.0.2.40], iad: [198.51.100.40], sin: [203.0.113.40] } }\n  app: { policy: all, ttl: 1s, pools: { fra: [192.0.2.50], iad: [] } }\n  few:\n    policy: failover\n    ttl: 1s\n    pools: { fra: { endpoints: [192.0.2.90, 192.0.2.91], min_healthy: 2 }, iad: [198.51.100.90] }\n  cdn: { policy: all, ttl: 1s, pools: { fra: [{ alias: edge.cdn.example }] } }\nzones:\n  counted.example: { records: counted.zone }\n  shop.example:\n    records: shop.zone\n    steer: { www: web, near: near, few: few, cdn: cdn }\n    steer_file: names.txt\n    templates: { \"*.apps\": app }\n    acme: [www]\n    updates:\n      - { tsig: fra.key, site: fra, names: [www], networks: [192.0.2.0/24] }\n      - { tsig: acme.key, acme: on }\n","shop.zone":"$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\nnote TXT \"second revision\"\n","windrose.yaml":"include: [services.yaml]\ngeo: { databases: [geofeed.csv, ../test.mmdb], distance: great_circle }\nguarantees:\n  - { service: near, survives: 1 }\n  - { service: near, served_by: [fra, iad, sin] }\n  - { service: near, clients: \"country:DE\", within: 20000km, lost: 1 }\n"}}'
  state-ns2/sources.jsonl: |
    {"savedAt":1799157468727,"silentMs":133,"horizon":{"marks":{},"latest":{"iad/ns2":1799157468716}}}
    {"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1799157468599],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1799157468598,"writtenAt":1799157468597,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1799157768597,"own":{"seenAt":1799157468611}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673,"own":{"seenAt":1799157468673}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704,"own":{"seenAt":1799157468704}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716,"own":{"seenAt":1799157468716}}
    {"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673,"own":{"seenAt":1799157468673}}
    {"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704,"own":{"seenAt":1799157468704}}
    {"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716,"own":{"seenAt":1799157468716}}
    {"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1799157476574,1799157476574],"at":1799157476574,"writtenAt":1799157476573,"server":"fra/ns1","author":"asg","own":{"seenAt":1799157476585}}
    {"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1799157476603],"at":1799157476603,"writtenAt":1799157476603,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476608}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26"}],"since":[1799157476617],"at":1799157476617,"writtenAt":1799157476617,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476620}}
    {"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1799161076636}],"since":[1799157476617],"at":1799157476637,"writtenAt":1799157476636,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476643,"held":[{"address":"198.51.100.26","until":1799161076643,"why":"sudden"}]}}
    {"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1799157476658],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1799157476684}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","staleAt":1825077476657,"own":{"seenAt":1799157476684}}
    {"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1799157476678,1799157476678],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","isWhole":true,"own":{"seenAt":1799157476696}}
    {"service":"*","site":"fra","source":"pods","endpoints":[],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","own":{"seenAt":1799157476696}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"own":{"seenAt":1799157477094,"endsAt":1799157487094}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.28","ttl":60,"names":["www.shop.example"]}],"since":[1799157477145],"at":1799157477145,"writtenAt":1799157477145,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.28":1799157477145},"others":[0,0]},"own":{"seenAt":1799157477154}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[],"at":1799157477167,"writtenAt":1799157477167,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.28":1799157477167},"others":[0,0]},"own":{"seenAt":1799157477175}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1799157477439],"at":1799157477439,"writtenAt":1799157477439,"server":"fra/ns1","author":"root","expiresAt":1825077477439,"isLeasedOnly":true,"own":{"seenAt":1799157477448,"endsAt":1825077477448}}
    {"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1799157477462],"at":1799157477462,"writtenAt":1799157477462,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.25":1799157477462,"192.0.2.28":1799157477167},"others":[0,0]},"own":{"seenAt":1799157477470}}
    {"savedAt":1799157479617,"silentMs":1058}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"own":{"seenAt":1799157477094,"endsAt":1799157487094}}
    {"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"hasLapsed":true,"own":{"seenAt":1799157477094}}
    {"service":"web","site":"fra","source":"gone","endpoints":[],"at":1799157489345,"writtenAt":1799157489334,"server":"fra/ns1","author":"admin","forcedAt":1799157489345,"own":{"seenAt":1799157489369}}
    {"savedAt":1799157489639,"silentMs":47}
    {"savedAt":1799157499687,"silentMs":1088}
    {"savedAt":1799157509694,"silentMs":1114}
  state-ns2/state.json: |
    ebec198d47af98335bcef8a05d0afc609557cfb8338ade51b8573900bed08939
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,48524,0,604800000,0,0],"web/iad/198.51.100.10":[1,48524,0,604800000,0,0],"web/sin/203.0.113.10":[1,48524,0,604800000,0,0],"web/sin/203.0.113.11":[1,48524,0,604800000,0,0],"near/fra/192.0.2.40":[1,48524,0,604800000,0,0],"near/iad/198.51.100.40":[1,48524,0,604800000,0,0],"near/sin/203.0.113.40":[1,48524,0,604800000,0,0],"app/fra/192.0.2.50":[1,48524,0,604800000,0,0],"few/fra/192.0.2.90":[1,48524,0,604800000,0,0],"few/fra/192.0.2.91":[1,48524,0,604800000,0,0],"few/iad/198.51.100.90":[1,48524,0,604800000,0,0],"cdn/fra/edge.cdn.example.":[1,48524,0,604800000,0,0],"cart.apps.shop.example/fra/192.0.2.50":[1,38166,0,604800000,0,0],"web/iad/198.51.100.33":[1,46477,0,604800000,0,0],"web/iad/198.51.100.34":[1,46477,0,604800000,0,0],"web/fra/192.0.2.31":[1,46477,0,604800000,0,0],"web/fra/192.0.2.32":[1,46477,0,604800000,0,0],"web/fra/192.0.2.34":[1,46477,0,604800000,0,0],"web/fra/192.0.2.21":[1,38447,0,604800000,0,0],"web/fra/192.0.2.22":[1,38447,0,604800000,0,0],"web/iad/198.51.100.24":[1,37584,0,604800000,0,0],"web/iad/198.51.100.26":[1,38412,0,604800000,0,0],"cart.apps.shop.example/iad/198.51.100.23":[1,38166,0,604800000,0,0],"web/fra/192.0.2.35":[1,38336,0,604800000,0,0],"web/fra/192.0.2.36":[2,38336,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.61":[1,48438,0,604800000,0,0],"cdn/fra/edge.cdn.example./192.0.2.62":[1,48438,0,604800000,0,0],"web/fra/192.0.2.25":[1,37562,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777},{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799762291804,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799762291804,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799762291804,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}],"cleared":[{"id":"098bcfcf2f","by":"root","at":1799157489213}],"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"a816356c1eb451ed","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1799157477475,"expiresAt":1799161077475}],"cleared":[]},"revoked":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"exchange":{"start":1799157464704.986,"incarnation":1799157464704,"entries":{"server:fra/ns1":"{\"format\":1,\"life\":1799157464423,\"beat\":72,\"start\":1799157464423.578,\"parts\":{\"overrides\":7,\"challenges\":2,\"pushes\":1,\"checks\":1,\"page\":1,\"detail\":1},\"more\":{\"revoked\":3,\"resolved\":1,\"listsa\":13,\"listsb\":6,\"listsc\":1,\"listsd\":1,\"listse\":1,\"listsf\":1,\"receivers\":1,\"firing\":2,\"revisions\":4,\"rollouts\":15,\"tokens\":3,\"readings\":2,\"incidents\":1,\"days\":1,\"traffic\":2},\"body\":{\"cut\":false,\"words\":{\"e3b0c44298fc1c14\":\"\"},\"version\":\"0.7.0\",\"commit\":\"7a15fd1dee92\",\"time\":1799157510000,\"revision\":\"ee901a1d8ae0\",\"bareRevision\":\"8157fadd5511\",\"digest\":\"10cb98ecd09e\",\"digestAt\":1799157489579,\"sources\":\"123sch4,,,,,b8ef92,,,,,,,,,,\",\"lived\":48083,\"trusts\":\"vtGEd ex9jn LXstk\",\"queries\":{\"answered\":0.04345493867010806,\"lost\":0},\"load\":{\"fra\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"iad\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0},\"sin\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0}},\"shares\":{\"sites\":{\"fra\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"iad\":{\"isUp\":true,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1},\"sin\":{\"isUp\":false,\"mean\":{\"fixed\":0,\"own\":0,\"taken\":0,\"gone\":0,\"keeps\":1,\"takes\":1},\"reported\":{\"ageMs\":0,\"sent\":0,\"sentLong\":0,\"countedMs\":0,\"problem\":\"no load reported yet\"},\"most\":320000,\"keeps\":1,\"takes\":1}},\"sought\":0},\"uptime\":50092,\"steady\":48083,\"places\":[\"fra\",\"iad\"]}}\nMPULhUFRur405ZypvCrkaX9OB/bykE5mgXwlKTSroQ7C4q03Yl7xb9pgh+GwnVaek7Zxix3cYj42Fpn8q+fwAA=="}},"roster":{"server:fra/ns1":{"at":1799157514583,"left":false}},"currentAt":1799157515033}
  state-ns2/token: |
    OGa8dFNN1e0tcJ42XMeXFdL0Uy1ZoRpQlU4HYiTkn9o
  state-ns2/tracked-incidents.json: |
    a8285a425898774591fe533feb210111cbaea6c7dbc768f2816c2c63a1f15ea9
    {"format":1,"ids":[]}
  state-ns2/traffic.json: |
    cc8b6dd368f93b0adf0a29685901c0c1acdf37f319ac71fa937f196324e25e45
    {"format":1,"at":1799157514995,"firstAt":1799157495670,"ledger":{"hour":{"series":[[1799157480000,{"queries":[["",2]]}]],"lists":[[1799157300000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"day":{"series":[[1799156700000,{"queries":[["",2]]}]],"lists":[[1799154000000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]},"week":{"series":[[1799154000000,{"queries":[["",2]]}]],"lists":[[1799150400000,{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}]]}},"classes":[],"others":[["fra/ns1",{"at":1799157510603,"firstAt":1799157466517,"spans":{"hour":{"series":[[1799157420000,{"queries":[["",1]],"sites":[["fra",1]]}],[1799157480000,{"queries":[["",1]]}]],"since":1799157300000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1799156700000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1799154000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1799154000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1799150400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}]]}
  state-watch-ns1/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/watch/tokens.yaml","names":{"99feaca8ce4fa1a1d9c251884b5508080ed453af9e7bc628a7fc692218cad10b":"pay-ci","505e09b15844054623933399868eb4f00781124485eccc85c021a605b7ce16dc":"sre"},"revocations":{}},"signOuts":{}}
  state-watch-ns1/alarm.json: |
    65f45c84afddea35d848e2af59b459a08cf36f95a546e6b7c007b24796336f32
    {"format":1,"served":{"ipv4 ":["tax","shaky","excused","blog","idle","app","news","wiki","mail","pay"]},"timers":{"tax ipv4   ":30000}}
  state-watch-ns1/availability/2027-01-05.jsonl.gz: |
    ["tax",null,[70013,37999,0,0],[["iad",68009,37999],["fra",70013,0]],[["iad",null,50375,50413,37999]]	,[[50340,50350,[6685,0,0,0],[["iad",6685,0],["fra",6685,0]],[]],[50350,50360,[10000,0,0,0],[["iad",10000,0],["fra",10000,0]],[]],[50360,50400,[40000,24671,0,0],[["iad",37996,24671],["fra",40000,0]],[["iad",null,50375,50400,24671]]],[50400,50410,[10000,10000,0,0],[["fra",10000,0],["iad",10000,10000]],[["iad",null,50400,50410,10000]]],[50410,50420,[3328,3328,0,0],[["fra",3328,0],["iad",3328,3328]],[["iad",null,50410,50413,3328]]]]]
    ["shaky",null,[70013,8006,0,0],[["fra",70013,20015],["iad",70013,0]],[["fra","fra-20270105T135933Z",50353,50373,8006]]	,[[50340,50350,[6685,0,0,0],[["fra",6685,0],["iad",6685,0]],[]],[50350,50360,[10000,2682,0,0],[["fra",10000,2682],["iad",10000,0]],[["fra","fra-20270105T135933Z",50353,50360,2682]]],[50360,50400,[40000,5324,0,0],[["iad",40000,0],["fra",40000,13333]],[["fra","fra-20270105T135933Z",50360,50373,5324]]],[50400,50410,[10000,0,0,0],[["iad",10000,0],["fra",10000,4000]],[["fra","fra-20270105T135933Z",50401,50410,0]]],[50410,50420,[3328,0,0,0],[["fra",3328,0],["iad",3328,0]],[["fra","fra-20270105T135933Z",50413,50413,0]]]]]
    ["excused",null,[70013,0,0,0],[["fra",70013,20015],["iad",70013,0]],[]	,[[50340,50350,[6685,0,0,0],[["fra",6685,0],["iad",6685,0]],[]],[50350,50360,[10000,0,0,0],[["fra",10000,2682],["iad",10000,0]],[]],[50360,50400,[40000,0,0,0],[["iad",40000,0],["fra",40000,13333]],[]],[50400,50410,[10000,0,0,0],[["iad",10000,0],["fra",10000,4000]],[]],[50410,50420,[3328,0,0,0],[["fra",3328,0],["iad",3328,0]],[]]]]
    ["blog",null,[70013,2004,0,0],[["sin",70013,40003],["iad",70013,0]],[["sin","sin-20270105T135933Z",50373,50375,2004]]	,[[50340,50350,[6685,0,0,0],[["sin",6685,0],["iad",6685,0]],[]],[50350,50360,[10000,0,0,0],[["sin",10000,0],["iad",10000,0]],[]],[50360,50400,[40000,2004,0,0],[["sin",40000,26675],["iad",40000,0]],[["sin","sin-20270105T135933Z",50373,50375,2004]]],[50400,50410,[10000,0,0,0],[["iad",10000,0],["sin",10000,10000]],[["sin","sin-20270105T135933Z",50401,50410,0]]],[50410,50420,[3328,0,0,0],[["iad",3328,0],["sin",3328,3328]],[["sin","sin-20270105T135933Z",50413,50413,0]]]]]
    ["idle",null,[70013,0,0,0],[["iad",70013,0],["sin",70013,40003]],[["sin","sin-20270105T135933Z",50380,50413,0]]	,[[50340,50350,[6685,0,0,0],[["iad",6685,0],["sin",6685,0]],[]],[50350,50360,[10000,0,0,0],[["iad",10000,0],["sin",10000,0]],[]],[50360,50400,[40000,0,0,0],[["iad",40000,0],["sin",40000,26675]],[["sin","sin-20270105T135933Z",50380,50400,0]]],[50400,50410,[10000,0,0,0],[["iad",10000,0],["sin",10000,10000]],[["sin","sin-20270105T135933Z",50401,50410,0]]],[50410,50420,[3328,0,0,0],[["iad",3328,0],["sin",3328,3328]],[["sin","sin-20270105T135933Z",50413,50413,0]]]]]
    ["app",null,[70013,0,0,0],[["fra",70013,0],["iad",70013,0]],[]	,[[50340,50350,[6685,0,0,0],[["fra",6685,0],["iad",6685,0]],[]],[50350,50360,[10000,0,0,0],[["fra",10000,0],["iad",10000,0]],[]],[50360,50400,[40000,0,0,0],[["fra",40000,0],["iad",40000,0]],[]],[50400,50410,[10000,0,0,0],[["fra",10000,0],["iad",10000,0]],[]],[50410,50420,[3328,0,0,0],[["fra",3328,0],["iad",3328,0]],[]]]]
    ["mail",null,[66030,0,0,0],[["fra",66030,0]],[]	,[[50340,50350,[2702,0,0,0],[["fra",2702,0]],[]],[50350,50360,[10000,0,0,0],[["fra",10000,0]],[]],[50360,50400,[40000,0,0,0],[["fra",40000,0]],[]],[50400,50410,[10000,0,0,0],[["fra",10000,0]],[]],[50410,50420,[3328,0,0,0],[["fra",3328,0]],[]]]]
    ["pay","pay",[66030,0,0,0],[["fra",66030,0],["iad",66030,0]],[]	,[[50340,50350,[2702,0,0,0],[["fra",2702,0],["iad",2702,0]],[]],[50350,50360,[10000,0,0,0],[["fra",10000,0],["iad",10000,0]],[]],[50360,50400,[40000,0,0,0],[["fra",40000,0],["iad",40000,0]],[]],[50400,50410,[10000,0,0,0],[["fra",10000,0],["iad",10000,0]],[]],[50410,50420,[3328,0,0,0],[["fra",3328,0],["iad",3328,0]],[]]]]
  state-watch-ns1/failed-shares.json: |
    94de8247f6cd8bb865181a18a6fcf64d01d1f2b9fb037dbed2b1c96c8c98cace
    {"format":1,"at":1799157613648,"timers":[]}
  state-watch-ns1/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157543288,"since":1799157543288}
    {"kind":"configuration","at":1799157543288,"server":"fra/ns1","by":"start","revision":"502c1f5c30c7","changes":[],"error":null}
    {"kind":"served","at":1799157543288,"revision":"502c1f5c30c7"}
    {"kind":"transition","endpoint":"shaky/iad/198.51.100.50","from":"unknown","to":"up","at":1799157543624,"reason":"exit code 0","sequence":1799157543624}
    {"kind":"transition","endpoint":"excused/iad/198.51.100.50","from":"unknown","to":"up","at":1799157543624,"reason":"exit code 0","sequence":1799157543625}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"unknown","to":"up","at":1799157543624,"reason":"exit code 0","sequence":1799157543626}
    {"kind":"transition","endpoint":"excused/fra/192.0.2.50","from":"unknown","to":"up","at":1799157543624,"reason":"exit code 0","sequence":1799157543627}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"unknown","to":"up","at":1799157543634,"reason":"pushed ok","sequence":1799157543634}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"unknown","to":"up","at":1799157543639,"reason":"pushed ok","sequence":1799157543639}
    {"kind":"transition","endpoint":"blog/iad/198.51.100.60","from":"unknown","to":"up","at":1799157543645,"reason":"pushed ok","sequence":1799157543645}
    {"kind":"transition","endpoint":"idle/iad/198.51.100.60","from":"unknown","to":"up","at":1799157543645,"reason":"pushed ok","sequence":1799157543646}
    {"kind":"transition","endpoint":"app/iad/198.51.100.60","from":"unknown","to":"up","at":1799157543645,"reason":"pushed ok","sequence":1799157543647}
    {"kind":"transition","endpoint":"app/fra/192.0.2.70","from":"unknown","to":"up","at":1799157543654,"reason":"pushed ok","sequence":1799157543654}
    {"kind":"transition","endpoint":"tax/fra/192.0.2.40","from":"unknown","to":"up","at":1799157543708,"reason":"exit code 0","sequence":1799157543708}
    {"kind":"configuration","at":1799157547705,"server":"fra/ns1","by":"root","revision":"b7de10d6b770","reason":"first","team":"pay","rollout":{"id":"14ac9abaea","step":"apply"},"services":["pay"],"changes":["services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added","zones[\"watch.example\"].steer.pay is pay, was not set"],"error":null}
    {"kind":"served","at":1799157547705,"revision":"b7de10d6b770"}
    {"kind":"transition","endpoint":"pay/fra/192.0.2.30","from":"unknown","to":"up","at":1799157547745,"reason":"exit code 0","sequence":1799157547745}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.30","from":"unknown","to":"up","at":1799157547880,"reason":"exit code 0","sequence":1799157547880}
    {"kind":"transition","endpoint":"wiki/fra/192.0.2.85","from":"up","to":"down","at":1799157548801,"reason":"forced down by root: move","sequence":1799157548801}
    {"kind":"override","at":1799157548332,"override":{"id":"65535cf114","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1799157548332}}
    {"kind":"override","at":1799157548788,"override":{"id":"08b9fd831c","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1799157548788,"expiresAt":1801749548788}}
    {"kind":"override","at":1799157549298,"override":{"id":"08b9fd831d","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1799157549298,"expiresAt":1799243949298,"deploy":{"sick":["app/fra/192.0.2.71"]}}}
    {"kind":"override","at":1799157549705,"override":{"id":"65535cf115","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1799157549705}}
    {"kind":"shares","at":1799157553289,"shares":[]}
    {"kind":"problem","at":1799157553289,"action":"began","problem":"service_unhealthy","level":"error","subject":"wiki","message":"service wiki has no healthy endpoints, returning no addresses"}
    {"kind":"problem","at":1799157553289,"action":"began","problem":"source_failing","level":"warn","subject":"*:pay/iad/cluster","message":"source cluster of team pay at iad has stopped reporting; keeping its list of 4 s ago"}
    {"kind":"problem","at":1799157563289,"action":"began","problem":"source_failing","level":"warn","subject":"mail/fra/update:fra","message":"source update:fra of mail/fra has dropped its endpoints, and none in their place is up; keeping 1 healthy endpoint for 60 min"}
    {"kind":"transition","endpoint":"shaky/fra/192.0.2.50","from":"up","to":"flapping","at":1799157573281,"reason":"unreliable: about 50 % of its probes failed recently","sequence":1799157573281}
    {"kind":"transition","endpoint":"blog/sin/203.0.113.60","from":"up","to":"down","at":1799157573670,"reason":"flood","sequence":1799157573670}
    {"kind":"transition","endpoint":"idle/sin/203.0.113.60","from":"up","to":"down","at":1799157573674,"reason":"flood","sequence":1799157573674}
    {"kind":"told","at":1799157573741,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T135933Z","at":1799157573740,"isOwn":true}}}
    {"kind":"override","at":1799157573640,"override":{"id":"08b9fd831e","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1799157573640,"expiresAt":1801749573640}}
    {"kind":"problem","at":1799157583298,"action":"began","problem":"pool_unreliable","level":"warn","subject":"shaky/fra","message":"pool shaky/fra is unreliable: about 50 % of its probes failed recently; clients get other pools"}
    {"kind":"running","at":1799157603298,"since":1799157543288}
    {"kind":"load","at":1799157300000,"answers":{"iad":0,"fra":0,"sin":0},"load":{}}
    {"kind":"running","at":1799157613655,"since":1799157543288}
  state-watch-ns1/history/configurations/502c1f5c30c7.gz: |
    [["{{folder}}/watch/ns1.yaml",665],["{{folder}}/watch/gslb.yaml",1635],["{{folder}}/watch/watch.zone",92]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21316/alive", format: heartbeat }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }
      share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }
    services:
      tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }
      shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }
      mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }
      app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }
      news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }
      wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }
    zones:
      watch.example:
        records: watch.zone
        steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }
        updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]
    teams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }
    $TTL 1h
    @ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s
    @ NS ns1.elsewhere.example.
  state-watch-ns1/history/configurations/b7de10d6b770.gz: |-
    [["{{folder}}/watch/ns1.yaml",665],["{{folder}}/watch/gslb.yaml",1635],["{{folder}}/watch/ns1.yaml*revision",2026]]
    include: gslb.yaml
    listen: ["127.0.0.1:21313"]
    state_dir: ../state-watch-ns1
    revisions: on
    sources: { grace: 1h }
    health:
      stores: ["redis://127.0.0.1:21312"]
      namespace: watch
      vantage: fra
      name: ns1
      control: []
      local_dir: checks
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"], check_name_servers: on }
    notify:
      - { command: /bin/true, services: [tax] }
      - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }
      - { url: "http://127.0.0.1:21316/alive", format: heartbeat }
    geo: { databases: [../test.mmdb] }
    sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
    checks:
      heartbeat: { type: push, ttl: 1d }
      script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }
      share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }
    services:
      tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }
      shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }
      blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }
      idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }
      mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }
      app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }
      news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }
      wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }
    zones:
      watch.example:
        records: watch.zone
        steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }
        updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]
    teams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }
    {"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}
  state-watch-ns1/history/first-verdicts/2027-01-05.jsonl: |
    {"kind":"transition","endpoint":"tax/iad/198.51.100.40","from":"unknown","to":"up","at":1799157544325,"reason":"exit code 0","sequence":1799157544325}
    {"kind":"transition","endpoint":"pay/iad/198.51.100.31","from":"unknown","to":"up","at":1799157548085,"reason":"exit code 0","sequence":1799157548085}
    {"kind":"transition","endpoint":"mail/fra/192.0.2.61","from":"unknown","to":"up","at":1799157548253,"reason":"pushed ok","sequence":1799157548253}
  state-watch-ns1/history/sources/2027-01-05.jsonl: |
    {"kind":"source","at":1799157544271,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.40"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157548054,"service":"pay","site":"iad","source":"cluster","by":"pay-ci (team pay)","added":["198.51.100.31"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157548105,"service":"news","site":"iad","source":"cluster","by":"sre","added":["198.51.100.81"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157548153,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.61"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157548302,"service":"mail","site":"fra","source":"update:fra","by":"update:fra","added":["192.0.2.62"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157549267,"service":"app","site":"fra","source":"endpoint:192.0.2.71","by":"root","added":["192.0.2.71"],"removed":[],"reweighted":[]}
    {"kind":"source","at":1799157573689,"service":"tax","site":"iad","source":"asg","by":"sre","added":["198.51.100.99"],"removed":[["198.51.100.40",1,1799157544235]],"reweighted":[]}
  state-watch-ns1/incidents/6fe8e5c94da17ac11a5a14e8.json: '{"format":1,"server":"fra/ns1","savedAt":1799157613650,"incident":{"id":"sin-20270105T135933Z","site":"sin","reason":"flood","awaitsReason":false,"firstFailureAt":1799157573669,"downAt":1799157573676,"worseAt":1799157573676,"cachesExpireAt":1799157574676,"watchingSince":1799157543202,"services":[{"service":"blog","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1799157573676,"began":{"earliest":null,"latest":1799157573669},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"leftAt":1799157573676}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","moved":[],"outages":[{"seenAt":1799157573676,"began":{"earliest":null,"latest":1799157573669},"reason":"flood","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":1000,"isIdle":true,"leftAt":1799157573676}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157573676}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"blog","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}},{"service":"idle","answers":0,"moved":{"by":"population","units":507191754,"moved":[]}}],"actions":[],"pages":[{"at":1799157573740,"receiver":"/proc/self/cwd/watch/only-tickets","status":"down","text":"sin is down; fra is unreliable for shaky, and users of wiki reach no healthy site. New: site sin is down for blog: flood; 100 % of the clients (by population) of blog go to iad.","error":null}]}'
  state-watch-ns1/incidents/7582577bb1f6eeb25824361d.json: '{"format":1,"server":"fra/ns1","savedAt":1799157613650,"incident":{"id":"fra-20270105T135933Z","site":"fra","reason":"about 50 % of its probes failed recently","awaitsReason":false,"firstFailureAt":1799157573289,"downAt":1799157573289,"worseAt":1799157573289,"cachesExpireAt":1799157574289,"watchingSince":1799157543202,"services":[{"service":"shaky","moved":[{"to":"iad","share":1}],"partialUntil":null,"outages":[{"seenAt":1799157573289,"began":{"earliest":null,"latest":1799157573289},"reason":"about 50 % of its probes failed recently","awaitsReason":false,"isPartial":true,"isDown":false,"reach":0,"ttlMs":1000,"leftAt":1799157573289,"isUnreliable":true}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157573289}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"shaky","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[],"pages":[]}'
  state-watch-ns1/migrated.json: |
    0849bdcdbccc55a7f0c5d4d0c393ef4c0b501575241a63c7ef7ade39e4ea9c4e
    {"format":1,"done":["redis://127.0.0.1:21312 watch"]}
  state-watch-ns1/notices.json: |
    098f1c429b0e79d455fb0ed62787644eff51fb496090f6f801ebcc705cdf5758
    {"format":1,"told":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T135933Z","at":1799157573740,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270105T140013Z","at":1799157613375,"isOwn":true}}}
  state-watch-ns1/overruled.json: |
    59f1ea2d4cf04a444615a7c38a52fb247842cd23d0f8013018b870c0601fed45
    {"format":1,"hash":"0b0b93e76d50"}
  state-watch-ns1/own-file: |
    {{folder}}/watch/ns1.yaml
  state-watch-ns1/own-settings.json: |
    {{checksum}}
    {"format":1,"files":{"windrose.yaml":"include: gslb.yaml\nlisten: [\"127.0.0.1:21313\"]\nstate_dir: ../state-watch-ns1\nrevisions: on\nsources: { grace: 1h }\nhealth:\n  stores: [\"redis://127.0.0.1:21312\"]\n  namespace: watch\n  vantage: fra\n  name: ns1\n  control: []\n  local_dir: checks\n  keys: keys/fleet.yaml\n  signing_key: keys/server-fra-ns1.pem\ncontrol: { listen: \"127.0.0.1:21314\", tokens: tokens.yaml }\nserver: { udp_threads: 1, stop_delay: 0s, resolvers: [\"127.0.0.1:21321\"], check_name_servers: on }\nnotify:\n  - { command: /bin/true, services: [tax] }\n  - { command: /proc/self/cwd/watch/only-tickets, services: [blog], failovers: ticket }\n  - { url: \"http://127.0.0.1:21316/alive\", format: heartbeat }\n","{{folder}}/watch/gslb.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","{{folder}}/watch/watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"generation":0,"hides":"0b0b93e76d50"}
  state-watch-ns1/revision.json: |
    afe7f21573b41b54e9c2916897b91875521ea9f330f31959aaa9f8550dd6c7f4
    {"format":1,"files":{"windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n","watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}
  state-watch-ns1/rollouts.json: |
    {{checksum}}
    {"format":1,"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:{{folder}}/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"14ac9abaea","first":"fra/ns1","at":1799157547453,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157547967}]}
  state-watch-ns1/rollouts/5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e.json.gz: '{"files":{"watch.zone":"$TTL 1h\n@ SOA ns1.elsewhere.example. hostmaster 1 1h 15m 1w 30s\n@ NS ns1.elsewhere.example.\n","windrose.yaml":"geo: { databases: [../test.mmdb] }\nsites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }\nchecks:\n  heartbeat: { type: push, ttl: 1d }\n  script: { type: command, command: [probe], interval: 2s, timeout: 1900ms, fall: 3, rise: 1, vantages: all }\n  share: { type: command, command: [probe, share], interval: 2s, timeout: 1900ms, fall: 10, when_unreliable: avoid }\nservices:\n  tax: { policy: failover, ttl: 1s, checks: [script], pools: { iad: [], fra: [192.0.2.40] } }\n  shaky: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  excused: { policy: failover, ttl: 1s, checks: [share], pools: { fra: [192.0.2.50], iad: [198.51.100.50] } }\n  blog: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { sin: [203.0.113.60], iad: [198.51.100.60] } }\n  idle: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { iad: [198.51.100.60], sin: [203.0.113.60] } }\n  mail: { policy: all, ttl: 1s, checks: [heartbeat], pools: { fra: [] } }\n  app: { policy: failover, ttl: 1s, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.60] } }\n  news: { policy: failover, ttl: 1s, pools: { fra: [192.0.2.80], iad: [198.51.100.80] } }\n  wiki: { policy: all, ttl: 1s, pools: { fra: [192.0.2.85] } }\nzones:\n  watch.example:\n    records: watch.zone\n    steer: { tax: tax, shaky: shaky, excused: excused, blog: blog, idle: idle, mail: mail, app: app, news: news, wiki: wiki }\n    updates: [{ tsig: fra.key, site: fra, names: [mail], networks: [192.0.2.0/24] }]\nteams: { pay: { names: [pay.watch.example], networks: [192.0.2.0/24, 198.51.100.0/24], checks: [script] } }\n"},"teams":{"pay":{"files":{"team.yaml":"services: { pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } }\nzones: { watch.example: { steer: { pay: pay } } }\n"},"previous":{}}}}'
  state-watch-ns1/sources.jsonl: |
    {"savedAt":1799157544344,"silentMs":6,"horizon":{"marks":{},"latest":{"fra/ns1":1799157544235}}}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1799157544235],"at":1799157544235,"writtenAt":1799157544210,"server":"fra/ns1","author":"sre","forcedAt":1799157544235,"own":{"seenAt":1799157544235}}
    {"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1799157548051],"at":1799157548051,"writtenAt":1799157548047,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true,"own":{"seenAt":1799157548051}}
    {"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1799157548051,"writtenAt":1799157548047,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1799157549047,"own":{"seenAt":1799157548051}}
    {"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1799157548103],"at":1799157548103,"writtenAt":1799157548103,"server":"fra/ns1","author":"sre","isWhole":true,"own":{"seenAt":1799157548103}}
    {"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157548103,"writtenAt":1799157548103,"server":"fra/ns1","author":"sre","staleAt":1825077548103,"own":{"seenAt":1799157548103}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.61","ttl":60,"names":["mail.watch.example"]}],"since":[1799157548141],"at":1799157548141,"writtenAt":1799157548141,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1799157548141},"others":[0,0]},"own":{"seenAt":1799157548141}}
    {"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1799157548296],"at":1799157548296,"writtenAt":1799157548296,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1799157548296,"192.0.2.62":1799157548296},"others":[0,0],"replaced":["192.0.2.61"]},"own":{"seenAt":1799157548296,"held":[{"address":"192.0.2.61","until":1799161148296,"why":"replaced"}]}}
    {"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1799157549266],"at":1799157549266,"writtenAt":1799157549266,"server":"fra/ns1","author":"root","own":{"seenAt":1799157549265}}
    {"savedAt":1799157555341,"silentMs":0}
    {"savedAt":1799157565351,"silentMs":1}
    {"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1799157573687],"at":1799157573687,"writtenAt":1799157573687,"server":"fra/ns1","author":"sre","forcedAt":1799157573687,"own":{"seenAt":1799157573687}}
    {"savedAt":1799157575365,"silentMs":0}
    {"savedAt":1799157585370,"silentMs":0}
    {"savedAt":1799157595374,"silentMs":1}
    {"savedAt":1799157605376,"silentMs":0}
  state-watch-ns1/state.json: |
    5482c49de52c97f8e6b65b9881b50c9dec51cc952072f2b52660516d2cb22f00
    {"format":1,"verdicts":{"":{"tax/fra/192.0.2.40":[1,69948,0,604800000,0,0],"shaky/fra/192.0.2.50":[1,70038,0,604800000,0,0],"shaky/iad/198.51.100.50":[1,70038,0,604800000,0,0],"excused/fra/192.0.2.50":[1,70038,0,604800000,0,0],"excused/iad/198.51.100.50":[1,70038,0,604800000,0,0],"blog/sin/203.0.113.60":[2,39986,1,39986,0,0],"blog/iad/198.51.100.60":[1,70013,0,604800000,0,0],"idle/iad/198.51.100.60":[1,70013,0,604800000,0,0],"idle/sin/203.0.113.60":[2,39986,1,39986,0,0],"app/fra/192.0.2.70":[1,70002,0,604800000,0,0],"app/iad/198.51.100.60":[1,70013,0,604800000,0,0],"news/fra/192.0.2.80":[1,70430,0,604800000,0,0],"news/iad/198.51.100.80":[1,70430,0,604800000,0,0],"wiki/fra/192.0.2.85":[1,70430,0,604800000,0,0],"pay/fra/192.0.2.30":[1,65912,0,604800000,0,0],"pay/iad/198.51.100.30":[1,65776,0,604800000,0,0],"tax/iad/198.51.100.99":[0,604800000,0,604800000,0,0,1],"pay/iad/198.51.100.31":[1,65572,0,604800000,0,0],"news/iad/198.51.100.81":[1,65572,0,604800000,0,0],"mail/fra/192.0.2.61":[1,65403,0,604800000,0,0],"mail/fra/192.0.2.62":[0,604800000,0,604800000,0,0],"app/fra/192.0.2.71":[0,604800000,0,604800000,0,0]}},"newcomers":{},"absent":["tax/iad/198.51.100.99"],"keeping":[],"pools":{"blog/sin":{"ipv4":[2,39986,1,39986,0,0]},"idle/sin":{"ipv4":[2,39986,1,39986,0,0]}},"unreliable":{"pools":{"shaky/fra ipv4":{"memory":[2,40381,1,40381,0,0],"reaction":"avoided","percent":51}},"excused":{"excused/fra/192.0.2.50":114229},"moves":{"shaky/fra ipv4":{"serial":1,"from":0,"to":1,"at":-40381,"isRecovery":false,"backoffs":[],"lost":""}},"overloads":{}},"overrides":{"made":[{"id":"65535cf114","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1799157548332},{"id":"08b9fd831c","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1799157548788,"expiresAt":1801749548788},{"id":"08b9fd831d","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1799157549298,"expiresAt":1799243949298,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"65535cf115","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1799157549705},{"id":"08b9fd831e","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1799157573640,"expiresAt":1801749573640}],"cleared":[]},"challenges":{"made":[],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"34ba3bd678f7285c843a054e670d96c3":["ok","",70002,1799157543653,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",39988,1799157573667,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",70013,1799157543643,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",65404,1799157548252,"fra/ns1"]},"shares":{"sites":{},"sought":0},"prober":{"seenUp":["198.51.100.50","192.0.2.50","192.0.2.40","198.51.100.40","192.0.2.30","198.51.100.30","198.51.100.31"],"control":[],"list":"66385684d6db7b8b","words":"VRQ=","scores":{"f8f86a404cbb91afe186ca57fda12484":{"points":342,"isUnreliable":true,"probes":15.93836878800538,"failures":7.544630701012819,"percent":51}}},"exchange":{"start":1799157541529.33,"incarnation":1799157541529,"entries":{}},"roster":{},"currentAt":1799157613658}
  state-watch-ns1/token: |
    R4i1lpZTKAtD8KcDNsCx9SuzjaMErSd20vd9DaxpYJI
  state-watch-ns1/tracked-incidents.json: |
    08debd3e0ef612b0e30cfb9c18d1b6d7fa78da5b0af3f828c3ab69045e146135
    {"format":1,"ids":["sin-20270105T135933Z","fra-20270105T135933Z"]}
  state/access.json: |
    {{checksum}}
    {"format":1,"tokens":{"file":"{{folder}}/keys/tokens.yaml","names":{"fdb3ecbea75c695e393cf1300c4027f89dd6b2a852e60a07e3d285778a1b7362":"grafana","ad4f55e343352dd89cab14b50eeb652457a36f75e5c7fd8167837640e86e056a":"alice","f0ed0860181690f58b79b6528fb0c7a4deedaf624f0a5a8339a2ceb5874a9f8b":"batch"},"revocations":{}},"signOuts":{}}
  state/alarm.json: |
    0b0bb7e235cd8bca24e48ba3e57e5d0a051b4bfbf5ee042897e49fb81837dc2c
    {"format":1,"served":{"ipv4 ":["web","law","probed","cdn","worker"],"ipv6 ":["web"]},"timers":{}}
  state/aliases.json: |
    39c081f36170e9cd298005581e0ef358d2e28e8711a0340761cff4f5b6fdca5f
    {"format":1,"aliases":[]}
  state/availability/2027-01-05.jsonl.gz: |
    ["probed",null,[16011,0,0,0],[["iad",16011,0]],[]	,[[50240,50250,[7773,0,0,0],[["iad",7773,0]],[]],[50250,50260,[8238,0,0,0],[["iad",8238,0]],[]]]]
    ["worker",null,[14006,0,0,0],[["iad",14006,0],["fra",14006,14006]],[["fra","fra-20270105T135725Z",50250,50258,0]]	,[[50240,50250,[5768,0,0,0],[["iad",5768,0],["fra",5768,5768]],[["fra","fra-20270105T135725Z",50250,50250,0]]],[50250,50260,[8238,0,0,0],[["iad",8238,0],["fra",8238,8238]],[["fra","fra-20270105T135725Z",50258,50258,0]]]]]
  state/history/2027-01-05.jsonl: |
    {"kind":"running","at":1799157442221,"since":1799157442221}
    {"kind":"configuration","at":1799157442221,"server":"fra/ns1","by":"start","revision":"34df199eb0dd","changes":[],"error":null}
    {"kind":"served","at":1799157442221,"revision":"34df199eb0dd"}
    {"kind":"transition","endpoint":"probed/iad/127.0.0.1","from":"unknown","to":"up","at":1799157442486,"reason":"status 200","sequence":1799157442486}
    {"kind":"transition","endpoint":"worker/iad/198.51.100.70","from":"unknown","to":"up","at":1799157445714,"reason":"pushed ok","sequence":1799157445714}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"unknown","to":"up","at":1799157445723,"reason":"pushed ok","sequence":1799157445723}
    {"kind":"transition","endpoint":"worker/fra/192.0.2.70","from":"up","to":"down","at":1799157445730,"reason":"disk","sequence":1799157445730}
    {"kind":"transition","endpoint":"web/sin/203.0.113.10","from":"up","to":"down","at":1799157446716,"reason":"forced down by bob: flood","sequence":1799157446716}
    {"kind":"override","at":1799157446108,"override":{"id":"366ba8f0a9","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1799157446108}}
    {"kind":"override","at":1799157446705,"override":{"id":"8d416b7312","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1799157446705,"expiresAt":1801749446705}}
    {"kind":"override","at":1799157447095,"override":{"id":"8d416b7313","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1799157447095,"startsAt":7195046400000,"expiresAt":7195060800000}}
    {"kind":"override","at":1799157447407,"override":{"id":"366ba8f0aa","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1799157447407}}
    {"kind":"clearing","at":1799157447454,"clearing":{"id":"366ba8f0aa","by":"bob","at":1799157447454}}
    {"kind":"shares","at":1799157452222,"shares":[]}
    {"kind":"problem","at":1799157452222,"action":"began","problem":"alias_failing","level":"warn","subject":"edge.cdn.example","message":"alias edge.cdn.example not resolved, answering without it: the resolver cannot be reached"}
    {"kind":"running","at":1799157458547,"since":1799157442221}
  state/history/configurations/34df199eb0dd.gz: |
    [["{{folder}}/windrose.yaml",1671],["{{folder}}/keys/dnssec/Kgslb.example.+013+16750.key",261],["{{folder}}/gslb.zone",88]]
    listen: ["127.0.0.1:21313"]
    state_dir: state
    geo:
      databases: [test.mmdb]
      networks: [{ prefix: 10.20.0.0/16, sites: [iad], comment: office }]
    sites:
      fra: { title: Frankfurt, at: [50.11, 8.68], country: DE, capacity: 400000 }
      iad: { at: [38.95, -77.45], country: US, capacity: 400000 }
      sin: { country: SG }
    checks:
      app: { type: http, port: 21316, interval: 4s, timeout: 3500ms, down_after: 20s, keep_connection: 10m }
      heartbeat: { type: push, ttl: 1d }
    services:
      web:
        policy: nearest
        ttl: { max: 40s, min: 10s }
        pools:
          fra: [192.0.2.10, { address: 192.0.2.11, weight: 3 }, 192.0.2.12]
          iad: [198.51.100.10, "2001:db8::10"]
          sin: [203.0.113.10]
      law:
        policy: [{ geo: { areas: { "country:DE": { sites: [sin], fence: on }, default: [iad] } } }]
        pools: { fra: [192.0.2.20], iad: [198.51.100.20], sin: [203.0.113.20] }
      worker: { policy: failover, checks: [heartbeat], pools: { fra: [192.0.2.70], iad: [198.51.100.70] } }
      probed: { policy: all, checks: [app], pools: { iad: [127.0.0.1] } }
      cdn: { policy: weighted, pools: { iad: [{ alias: edge.cdn.example }, 198.51.100.80] } }
    zones:
      gslb.example:
        records: gslb.zone
        steer: { www: web, law: law, worker: worker, probed: probed, cdn: cdn }
        acme: [www]
        dnssec: { keys: keys/dnssec }
      copy.example: { records: { primaries: ["127.0.0.1:21317"], tsig: tsig.key } }
    health:
      stores: ["redis://127.0.0.1:21312"]
      vantage: fra
      name: ns1
      control: []
      keys: keys/fleet.yaml
      signing_key: keys/server-fra-ns1.pem
    control: { listen: "127.0.0.1:21314", tokens: keys/tokens.yaml }
    server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:21321"] }
    ; This is a key-signing key, keyid 16750, for gslb.example.
    ; Created: 20270105135719
    ; Publish: 20270104135719
    ; Activate: 20270104135719
    gslb.example. IN DNSKEY 257 3 13 TAWSbYTATOdFbaqTm4O9hk46ht3ktzy/dnu4dFMZlqeX5IAjjg0Q+fDCUMOtXhv+zVuHXM5Q097M3QgCifUdSw==
    $TTL 1h
    @ SOA ns1 hostmaster 1 1h 15m 1w 30s
    @ NS ns1
    ns1 A 127.0.0.1
    note TXT "static"
  state/incidents/257e3ccb4fac24f2b3a2893e.json: '{"format":1,"server":"fra/ns1","savedAt":1799157458540,"incident":{"id":"fra-20270105T135725Z","site":"fra","reason":"disk","awaitsReason":false,"firstFailureAt":1799157445729,"downAt":1799157445738,"worseAt":1799157445738,"cachesExpireAt":1799157475738,"watchingSince":1799157442176,"services":[{"service":"worker","moved":[{"to":"iad","share":1}],"outages":[{"seenAt":1799157445738,"began":{"earliest":null,"latest":1799157445729},"reason":"disk","awaitsReason":false,"isPartial":false,"isDown":true,"reach":0,"ttlMs":30000,"leftAt":1799157445738}],"unserved":[],"periodsLeftOut":0,"weighted":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"servers":[{"server":"fra/ns1","answersChangedAt":1799157445738}],"full":[],"isRemoved":false},"fleet":[],"seenFrom":[],"isClockWrong":false,"traffic":[{"service":"worker","answers":0,"moved":{"by":"population","units":507191754,"moved":[{"to":"iad","share":1}]}}],"actions":[{"at":1799157447095,"by":"alice","text":"drain of site:iad made: planned"},{"at":1799157447407,"by":"alice","text":"drain of site:fra made: cleared"},{"at":1799157447454,"by":"bob","text":"drain of site:fra cleared: cleared"}],"pages":[]}'
  state/migrated.json: |
    210b71adcbd6c642ddccd3bcfc303112ee5c61a13fd4a5ff179703861a9b50e5
    {"format":1,"done":["redis://127.0.0.1:21312 default"]}
  state/overridden.json: |
    e7ce805854b68f304165eeb1b3a9c1741e7ce6c7493513bf99ef282d3f89cb7b
    {"format":1,"configured":["web/fra/192.0.2.12"]}
  state/own-file: |
    {{folder}}/windrose.yaml
  state/state.json: |
    0ee58092976e098ca73a2a3a7db88b6df03ce6579acf4756f8606b29da41c116
    {"format":1,"verdicts":{"":{"web/fra/192.0.2.10":[1,16384,0,604800000,0,0],"web/fra/192.0.2.11":[1,16384,0,604800000,0,0],"web/fra/192.0.2.12":[1,16384,0,604800000,0,0],"web/iad/198.51.100.10":[1,16384,0,604800000,0,0],"web/iad/2001:db8::10":[1,16384,0,604800000,0,0],"web/sin/203.0.113.10":[1,16384,0,604800000,0,0],"law/fra/192.0.2.20":[1,16384,0,604800000,0,0],"law/iad/198.51.100.20":[1,16384,0,604800000,0,0],"law/sin/203.0.113.20":[1,16384,0,604800000,0,0],"worker/fra/192.0.2.70":[2,12841,1,12841,0,0],"worker/iad/198.51.100.70":[1,12856,0,604800000,0,0],"probed/iad/127.0.0.1":[1,16085,0,604800000,0,0],"cdn/iad/edge.cdn.example.":[1,16384,0,604800000,0,0],"cdn/iad/198.51.100.80":[1,16384,0,604800000,0,0]}},"newcomers":{},"absent":[],"keeping":[],"pools":{"worker/fra":{"ipv4":[2,12841,1,12841,0,0]}},"unreliable":{"pools":{},"excused":{},"moves":{},"overloads":{}},"overrides":{"made":[{"id":"366ba8f0a9","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1799157446108},{"id":"8d416b7312","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1799157446705,"expiresAt":1801749446705},{"id":"366ba8f0aa","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1799157447407}],"cleared":[{"id":"366ba8f0aa","by":"bob","at":1799157447454}],"planned":[{"id":"8d416b7313","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1799157447095,"startsAt":7195046400000,"expiresAt":7195060800000}]},"challenges":{"made":[{"id":"3ac5fe141b","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1799157447492,"expiresAt":1799762247492}],"cleared":[]},"revoked":{"made":[],"cleared":[]},"resolved":{"made":[],"cleared":[]},"pushes":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",12863,1799157445707,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",12842,1799157445727,"fra/ns1"]},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"prober":{"seenUp":["127.0.0.1"],"control":[],"list":"3b1f7ff59d7c26db","words":"AQ=="},"exchange":{"start":1799157441477.318,"incarnation":1799157441477,"entries":{"agent:sin/probe-1":"{\"format\":1,\"life\":1799157442991,\"beat\":9,\"start\":1799157442991.889,\"parts\":{\"detail\":1},\"body\":{\"left\":true}}\nMNo0iD7puUtb+pvY/MuOxDjztQ0Xo8tCmklzYLP8eQScBWQaGtDO25jH8jQDiSC2FOVjl2x4ktcHnDe4vjxHCA=="}},"roster":{"agent:sin/probe-1":{"at":1799157458383,"left":true}},"currentAt":1799157458570}
  state/token: |
    mN7xXSFkqmV9uIr9TEiLWlN-57qjApuC5DMJ9WMzAPM
  state/tracked-incidents.json: |
    3d9957ac7bb0b6eb5880a0d65fb038a49a08c8438c846f7572e774051e93526c
    {"format":1,"ids":["fra-20270105T135725Z"]}
  state/traffic.json: |
    e8a62d1eb885ed311b241123ca7d89562f2a755c1a278303042979797753f4ff
    {"format":1,"at":1799157458551,"firstAt":1799157442220,"ledger":{"hour":{"series":[[1799157420000,{"queries":[["",1]]}]],"lists":[[1799157300000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"day":{"series":[[1799156700000,{"queries":[["",1]]}]],"lists":[[1799154000000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]},"week":{"series":[[1799154000000,{"queries":[["",1]]}]],"lists":[[1799150400000,{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}]]}},"classes":[],"others":[]}
  state/zones/copy.example.zone: |
    copy.example. 3600 IN SOA ns1.copy.example. hostmaster.copy.example. 1799157440 3600 900 604800 30
    copy.example. 3600 IN NS ns1.copy.example.
    ns1.copy.example. 3600 IN A 127.0.0.1
    note.copy.example. 3600 IN TXT "static"
  synced/.gitignore: |
    # The secrets and the machines of windrose. Only gslb/ belongs in git: back the rest up elsewhere.
    /operator/
    /shared/
    /*/windrose/
    /*/redis/
    /*/windrose-agent
    /*/sync.json
    *.token
    *.key
    *.private
    *.pem
    *.password
    /windrose*.deb
    /windrose*.tar.gz
  synced/NEXT-STEPS.txt: |
    1. On ns1, ns2 and ns3, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.
       If your checks use files, copy them to the --local-dir of agent-sin.

    2. Set up ns1, ns2, ns3 and agent-sin.
       Put windrose's Debian package into this folder as windrose.deb. After an edit of gslb/ or shared/, run "windrose fleet sync --folder-only".
       Each machine gets only its own folder:
         scp -r windrose.deb ns1 root@ns1:
         ssh root@ns1 'apt install -y ./windrose.deb && windrose setup ns1 && rm -r ns1'
         scp -r windrose.deb ns2 root@ns2:
         ssh root@ns2 'apt install -y ./windrose.deb && windrose setup ns2 && rm -r ns2'
         scp -r windrose.deb ns3 root@ns3:
         ssh root@ns3 'apt install -y ./windrose.deb && windrose setup ns3 && rm -r ns3'
         scp -r windrose.deb agent-sin root@agent-sin:
         ssh root@agent-sin 'apt install -y ./windrose.deb && windrose setup agent-sin && rm -r agent-sin'

    3. Wait until ns1, ns2, ns3 and agent-sin work.

    4. On your own computer, in this folder, name the servers for all commands:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.53:8053" WINDROSE_CA_FILE="$PWD/operator/ca.crt" WINDROSE_TOKEN_FILE="$PWD/operator/admin.token"

    5. Add these records to the parent of synced.example, unless it has them:
         synced.example. 300 IN NS ns1.synced.example.
         synced.example. 300 IN NS ns2.synced.example.
         synced.example. 300 IN NS ns3.synced.example.
         ns1.synced.example. 300 IN A 192.0.2.53
         ns2.synced.example. 300 IN A 198.51.100.53
         ns3.synced.example. 300 IN A 203.0.113.53

    6. Before you send real traffic, apply gslb/ if you have edited it. Then check the delegation, and ask each server:
         windrose check --production
         windrose check --production --api https://198.51.100.53:8053
         windrose check --production --api https://203.0.113.53:8053

    7. Keep gslb/ in git. Later, to change sites, services or records, edit the files in it, and then:
         windrose check gslb/gslb.yaml
         windrose apply gslb/gslb.yaml

    This command does steps 2 and 3 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  synced/agent-sin.removed/NEXT-STEPS.txt: |
    1. If agent-sin is dead or stolen, run "windrose fleet remove agent-sin --lost" first.

    2. Stop agent-sin, if it still runs:
         ssh root@agent-sin systemctl disable --now windrose-agent

    3. Remove the public key and the Redis user of agent-sin on ns1, ns2 and ns4.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns4; do ssh root@$machine windrose fleet distrust agent:sin/agent || echo "FAILED: $machine"; done

    4. Change the zones and the list of vantages: remove agent-sin.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "remove agent-sin"

    5. Check the delegation, and what the fleet still lacks:
         windrose check --production

    6. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 2, 3 and 4 for you, and reminds you of the rest:
      windrose fleet sync
  synced/agent-sin.removed/member.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
    agents: [sin]
    lost: false
  synced/agent-sin.removed/sync.json: |
    {
      "phase": "leaving",
      "sent": {},
      "agreed": {},
      "derived": {},
      "earlier": [],
      "receivers": []
    }
  synced/agent-sin.removed/windrose-agent: |
    # For /etc/default/windrose-agent
    OPTIONS="--vantage sin --store rediss://203.0.113.54:6380 --store rediss://192.0.2.53:6380 --store rediss://198.51.100.53:6380 --ca-file /etc/windrose/ca.crt --keys /etc/windrose/fleet.yaml --name agent --username windrose-agent-sin --password-file /etc/windrose/redis.password --signing-key /etc/windrose/fleet.key"
  synced/agent-sin.removed/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/agent-sin.removed/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIJ8x/LIbqXJG5eEW9E0XTmAS9dhpxmcZICd8y1iCOXqC
    -----END PRIVATE KEY-----
  synced/agent-sin.removed/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["FHFnXaiv8MaEinnTzbc/0gJxN4uaA5WSWXTkR6eXghU="]
      gru/ns4: ["qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI="]
      iad/ns2: ["zim5bTK3NMFyOqpaXm/VPyvkhao8fe6mCmTyEA7HWM4="]
    agents:
      sin/agent: ["MIoSKn7FA/nRyGONVYt964FmqCY99oxOhHYP5CKgnjE="]
  synced/agent-sin.removed/windrose/redis.password: |
    K2rtUYBT7O5U0iPUkEie02SxElQeaLMku3wy4Bsltdc
  synced/gslb/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/gslb/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns1/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.1.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #0f7f61311d7060202b73cbd9edde9818e9561aa90be22f25f961e34cb5812540 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #cd1afe052d6fb827ef45cb88424190295caa521afafe6fe744d9c3a83d44331c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #ba57448aa3e0675b5466c649051a3c7655ebe009c301fec3f517a408233a3c6c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #e8f1d937927c39be2d08f99c3fe61f580ced00d2e6bf05cbdc2ff3e770a58355 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns1/redis/windrose-admin.password: |
    a0HVSHbKxh_t5oU4sKAMlDNzyEgoZw3HFnzm2hQndnQ
  synced/ns1/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQGrWtIbnx8CFMwFQPmtooXjAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMDoxNC4w
    OTBaMB4XDTI3MDEwNDE0MDAxNFoXDTM3MDEwNTAyMDAxNFowDjEMMAoGA1UEAxMD
    bnMxMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEHTKwGvUPb1he77S4z672DHhn
    sFSnSuJuBpilhkGDeDtNx+kpyEL7sQXKd93MXZslvmtJ8BYU1m0ymXEspcM8iaOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFNX5WkIkDdt0Ky9oIlqFmI2krbNxMCkGA1UdEQQi
    MCCCEm5zMS5zeW5jZWQuZXhhbXBsZYcEwAACNYcECgABNTAKBggqhkjOPQQDAgNI
    ADBFAiEAikWjfHp4sIu+2z02E027n9yR+CCOUDH8MQwwqWBDiOYCIGO075488PgS
    sOdBXamdVZRdeiZMFLK1wSDgFcfYJ9R0
    -----END CERTIFICATE-----
  synced/ns1/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgs73cN4/rk4HJ/QC8
    M6RNzld9Hg9zIcOP+boAfHuPW86hRANCAAQdMrAa9Q9vWF7vtLjPrvYMeGewVKdK
    4m4GmKWGQYN4O03H6SnIQvuxBcp33cxdmyW+a0nwFhTWbTKZcSylwzyJ
    -----END PRIVATE KEY-----
  synced/ns1/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "a236d1d3ed6c6afddf081af03d129b932042cf26858ac1e2375b0866a0f65f02",
        "gslb/gslb.yaml": "d6f81e0a75fbc8fc8f09ffad81c9a6f9fa5c005f69ac4fed2f43aca989b7b041",
        "gslb/synced.example.zone": "b0f81ab67c998811509c5f72e32e328d73701329616949af4bc4d6df8db7aec7"
      },
      "earlier": [
        "74266f8c43fb249dcb4c9547cffd9934bc4e5488366852fc83dba097ecc7c5da",
        "0057419e875022f56a91b1bb7b9211bb797f2e854ef9c63029fa593faec543b3",
        "a0715c5db50999b9923f63fe6bd047f040089a133c8006b554f208138aa18a72",
        "ed8abcbb328d7c719bad56ea3a8e37430ac42b0c93c1df07dbdf311d9ba59d64",
        "00e2877cb00ea787318c111685f3db42f066995b6a5a2aeb8162774e527beeb0"
      ],
      "receivers": []
    }
  synced/ns1/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/ns1/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIAU9WQe78bSVVH4KzTvcDye75kOdOBJXFvFAwmkKAxbP
    -----END PRIVATE KEY-----
  synced/ns1/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["FHFnXaiv8MaEinnTzbc/0gJxN4uaA5WSWXTkR6eXghU="]
      gru/ns4: ["qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI="]
      iad/ns2: ["zim5bTK3NMFyOqpaXm/VPyvkhao8fe6mCmTyEA7HWM4="]
  synced/ns1/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns1/windrose/ns1.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxjCCAWugAwIBAgIRALPgcFBKx6OSRJhGOXHq5UAwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMA4xDDAKBgNVBAMT
    A25zMTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABGQfQ/Nhc4f1nkHPcH82N7SQ
    FUNLm48bnsco5yN7vfM4LESxetH/0UY6vdgxn1ycEdMfDRsk8afr5V2uVDXHOEuj
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBTV+VpCJA3bdCsvaCJahZiNpK2zcTApBgNVHREE
    IjAgghJuczEuc3luY2VkLmV4YW1wbGWHBMAAAjWHBAoAATUwCgYIKoZIzj0EAwID
    SQAwRgIhAOznVxLfCgvjnYb8xcEE8vPH3jbmE7IUQyVbDOGTnnJKAiEA3b8Ppuqt
    +cDYapVtA497jZoJIeRJOurpfT2Bz4S7Tss=
    -----END CERTIFICATE-----
  synced/ns1/windrose/ns1.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQggTbsBdEleZdQQvR6
    JoW+NbMBpsSdvHkAS6dk85ynzgWhRANCAARkH0PzYXOH9Z5Bz3B/Nje0kBVDS5uP
    G57HKOcje73zOCxEsXrR/9FGOr3YMZ9cnBHTHw0bJPGn6+VdrlQ1xzhL
    -----END PRIVATE KEY-----
  synced/ns1/windrose/redis.password: |
    p75dPia4pP9MRv15ALkoqbYipk4pI7enNkYlRgWvU8Y
  synced/ns1/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns1/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: bafaa5d95fd1bae038ef553c4b8d75f921a2ccc09808ad3540ba4699abd67c45
  synced/ns1/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.1.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.1.53:8053]
      cert_file: ns1.crt
      key_file: ns1.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.1.53:9153

    health:
      name: ns1
      vantage: fra
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://10.0.1.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns1, password_file: redis.password, ca_file: ca.crt }
  synced/ns2/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.2.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #e2821877028e4881af92b8ecf4eb1aa3e8200f72f46207d3858a1378606066e5 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #cd1afe052d6fb827ef45cb88424190295caa521afafe6fe744d9c3a83d44331c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #ba57448aa3e0675b5466c649051a3c7655ebe009c301fec3f517a408233a3c6c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #e8f1d937927c39be2d08f99c3fe61f580ced00d2e6bf05cbdc2ff3e770a58355 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns2/redis/windrose-admin.password: |
    9ilWI1rLXsB5u1BwkGNDjO6tBPNDFK3McSfhi1SoDAE
  synced/ns2/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWugAwIBAgIRAOt0jqirt/yw5ug1tk8liFkwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMA4xDDAKBgNVBAMT
    A25zMjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABDQOOf8mnVPVglzvh18vRfFY
    oU687bKU+HvPcRw0EjQONZ3YbaQGpEL1rRNW6ImOwTyH8hd7z2L6HvwCo79IrECj
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBTV+VpCJA3bdCsvaCJahZiNpK2zcTApBgNVHREE
    IjAgghJuczIuc3luY2VkLmV4YW1wbGWHBMYzZDWHBAoAAjUwCgYIKoZIzj0EAwID
    RwAwRAIgHvtEZ2hDRLcTX91thKHQj3xL/7U7aSh9gtbnlP6tSz0CIC3sDbd66rni
    D0pablgzxamY4vaXPNlHLhF+ZCpAHm2Y
    -----END CERTIFICATE-----
  synced/ns2/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgBiJL7NY/lsTg/Rv5
    6nZcVNCRvO24F2Nksu2ZJyx+eqOhRANCAAQ0Djn/Jp1T1YJc74dfL0XxWKFOvO2y
    lPh7z3EcNBI0DjWd2G2kBqRC9a0TVuiJjsE8h/IXe89i+h78AqO/SKxA
    -----END PRIVATE KEY-----
  synced/ns2/sync.json: |
    {
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "a236d1d3ed6c6afddf081af03d129b932042cf26858ac1e2375b0866a0f65f02",
        "gslb/gslb.yaml": "d6f81e0a75fbc8fc8f09ffad81c9a6f9fa5c005f69ac4fed2f43aca989b7b041",
        "gslb/synced.example.zone": "b0f81ab67c998811509c5f72e32e328d73701329616949af4bc4d6df8db7aec7"
      },
      "earlier": [
        "74266f8c43fb249dcb4c9547cffd9934bc4e5488366852fc83dba097ecc7c5da",
        "0057419e875022f56a91b1bb7b9211bb797f2e854ef9c63029fa593faec543b3",
        "a0715c5db50999b9923f63fe6bd047f040089a133c8006b554f208138aa18a72",
        "ed8abcbb328d7c719bad56ea3a8e37430ac42b0c93c1df07dbdf311d9ba59d64",
        "00e2877cb00ea787318c111685f3db42f066995b6a5a2aeb8162774e527beeb0"
      ],
      "receivers": []
    }
  synced/ns2/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/ns2/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIDPMpJY+bJrYlXtSsP2tC3Io4owhjIUkJ3mVN3JUMYpc
    -----END PRIVATE KEY-----
  synced/ns2/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["FHFnXaiv8MaEinnTzbc/0gJxN4uaA5WSWXTkR6eXghU="]
      gru/ns4: ["qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI="]
      iad/ns2: ["zim5bTK3NMFyOqpaXm/VPyvkhao8fe6mCmTyEA7HWM4="]
  synced/ns2/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns2/windrose/ns2.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBwzCCAWqgAwIBAgIQNY30kWctTTcNOsG5VBdBCzAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMDoxNC4w
    OTBaMB4XDTI3MDEwNDE0MDAxNFoXDTM3MDEwNTAyMDAxNFowDjEMMAoGA1UEAxMD
    bnMyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEVNdY3cqOxrb+fWZTrdqz0c6J
    1G3AqI5phKgi42721iCvHaLrt4wbqPWyUr8BC30Sp7NthuAXZ46/PNFMC7kdvaOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFNX5WkIkDdt0Ky9oIlqFmI2krbNxMCkGA1UdEQQi
    MCCCEm5zMi5zeW5jZWQuZXhhbXBsZYcExjNkNYcECgACNTAKBggqhkjOPQQDAgNH
    ADBEAiAPCDNRoxpGqXUHnJ7bkEcs54AEMdjg5boebVrGMTV+AwIgHL8G1QndM/eM
    kskY6X1WTS2uF+jbCuvWJ2GLmVSxL5E=
    -----END CERTIFICATE-----
  synced/ns2/windrose/ns2.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgDOU8T5vkkBTk1w2I
    n9XmbWZ7vudbGBq5d7nXJaLo7FKhRANCAARU11jdyo7Gtv59ZlOt2rPRzonUbcCo
    jmmEqCLjbvbWIK8douu3jBuo9bJSvwELfRKns22G4Bdnjr880UwLuR29
    -----END PRIVATE KEY-----
  synced/ns2/windrose/redis.password: |
    zwbU8XGbY2DN1uIIxmvSr82pSf4jDE9Kj-U5LMyWECg
  synced/ns2/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns2/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: bafaa5d95fd1bae038ef553c4b8d75f921a2ccc09808ad3540ba4699abd67c45
  synced/ns2/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.2.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.2.53:8053]
      cert_file: ns2.crt
      key_file: ns2.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.2.53:9153

    health:
      name: ns2
      vantage: iad
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.2.53:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns2, password_file: redis.password, ca_file: ca.crt }
  synced/ns3.removed/NEXT-STEPS.txt: |
    1. Remove the public key and the Redis user of ns3 on ns1, ns2, ns4 and agent-sin.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns4 agent-sin; do ssh root@$machine "windrose fleet distrust server:syd/ns3 --store 'rediss://203.0.113.53:6380'" || echo "FAILED: $machine"; done

    2. If somebody else may have the disk of ns3, replace these secrets:
       DNSSEC keys, TSIG keys, cookie secrets, the files of checks, the URLs of receivers and all Redis passwords.
       The manual's page "Rotate secrets" has the steps. Its certificates are valid until you run "windrose fleet renew".

    3. Remove these records from the parent of synced.example:
         synced.example. 300 IN NS ns3.synced.example.
         ns3.synced.example. 300 IN A 203.0.113.53

    4. Restart ns1, ns2, ns4 and agent-sin, with the present program and list of stores.
       No query is lost:
         for machine in ns1 ns2 ns4; do ssh root@$machine windrose upgrade || break; done
         ssh root@agent-sin systemctl restart windrose-agent

    5. Name the servers for your commands, here and in your scripts:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.54:8053"

    6. Change the zones and the list of vantages: remove ns3.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "remove ns3"

    7. Check the delegation, and what the fleet still lacks:
         windrose check --production

    8. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 1, 4 and 6 for you, and reminds you of the rest:
      windrose fleet sync
  synced/ns3.removed/member.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
      ns3: { vantage: syd, addresses: [203.0.113.53:53], private: [10.0.3.53], store: true }
    agents: []
    lost: true
  synced/ns3.removed/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.3.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #b6bdf2bee6f52176d214cff116e111873577c0384d7852735eefabc28ac8a1fc on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #cd1afe052d6fb827ef45cb88424190295caa521afafe6fe744d9c3a83d44331c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #ba57448aa3e0675b5466c649051a3c7655ebe009c301fec3f517a408233a3c6c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns3 #726f958cb413fb3f0946c07b08a0bfd2026b03fee293dd88f3cb28ae62a59ad6 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-agent-sin #b8f6717fc2988a3d4e0bfe58302e3d698238670ce36471f2c8f6c193a1b7931f on resetkeys resetchannels -@all ~windrose:{default}:agent:sin/agent ~windrose:{default}:agent:sin/agent:detail ~windrose:{default}:agent:sin/agent:votes[abcdef] &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly (%R~windrose:{default}:server:* %R~windrose:{default}:agent:sin/agent +getrange)
    user windrose-ns4 #e8f1d937927c39be2d08f99c3fe61f580ced00d2e6bf05cbdc2ff3e770a58355 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns3.removed/redis/windrose-admin.password: |
    llzRwW_giBChKVlRCzq_bc_3DxXLnfEXeXA444HYjyY
  synced/ns3.removed/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxTCCAWugAwIBAgIRAIRc7NhhyTsp6h+TOK4ROjswCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMA4xDDAKBgNVBAMT
    A25zMzBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABIY3IdcrnmqJFMiyOGNNk/3J
    lRokCd5numz40WdtjOLX/EleL8SepdS7HM63lmPT8mO32Q5NkA0+oLn3njZuihSj
    gYEwfzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggr
    BgEFBQcDATAfBgNVHSMEGDAWgBTV+VpCJA3bdCsvaCJahZiNpK2zcTApBgNVHREE
    IjAgghJuczMuc3luY2VkLmV4YW1wbGWHBMsAcTWHBAoAAzUwCgYIKoZIzj0EAwID
    SAAwRQIgUsEMIeRi3iSfK/etP2FQ/eseyMfw6w/PQDCVcufhsfcCIQDRlHrIhJnW
    kJXWBh9bH0YsPzPzKD6ibU1Sl5K006u3fg==
    -----END CERTIFICATE-----
  synced/ns3.removed/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg9/+xgUQI5XGFzqH6
    e2nFYH7O5sQ+CRkroJ0W0N3UOZGhRANCAASGNyHXK55qiRTIsjhjTZP9yZUaJAne
    Z7ps+NFnbYzi1/xJXi/EnqXUuxzOt5Zj0/Jjt9kOTZANPqC59542booU
    -----END PRIVATE KEY-----
  synced/ns3.removed/sync.json: |
    {
      "phase": "lost",
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "a236d1d3ed6c6afddf081af03d129b932042cf26858ac1e2375b0866a0f65f02",
        "gslb/gslb.yaml": "a0715c5db50999b9923f63fe6bd047f040089a133c8006b554f208138aa18a72",
        "gslb/synced.example.zone": "ed8abcbb328d7c719bad56ea3a8e37430ac42b0c93c1df07dbdf311d9ba59d64"
      },
      "earlier": [
        "74266f8c43fb249dcb4c9547cffd9934bc4e5488366852fc83dba097ecc7c5da",
        "0057419e875022f56a91b1bb7b9211bb797f2e854ef9c63029fa593faec543b3"
      ],
      "receivers": []
    }
  synced/ns3.removed/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/ns3.removed/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIBDK6aZlqsHm6dpBxN1QG8KoPqmOgUaX48TT1Y+bZTsg
    -----END PRIVATE KEY-----
  synced/ns3.removed/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["FHFnXaiv8MaEinnTzbc/0gJxN4uaA5WSWXTkR6eXghU="]
      gru/ns4: ["qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI="]
      iad/ns2: ["zim5bTK3NMFyOqpaXm/VPyvkhao8fe6mCmTyEA7HWM4="]
      syd/ns3: ["gDvVsiEp9Q1n8kq/BtW1x59i+Z+1dEoBdPP2AGXdEaA="]
    agents:
      sin/agent: ["MIoSKn7FA/nRyGONVYt964FmqCY99oxOhHYP5CKgnjE="]
  synced/ns3.removed/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, syd: {}, sin: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns3.removed/windrose/ns3.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQe/3JxaFDJ90vFQLCt0p9+jAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMDoxNC4w
    OTBaMB4XDTI3MDEwNDE0MDAxNFoXDTM3MDEwNTAyMDAxNFowDjEMMAoGA1UEAxMD
    bnMzMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEOiJJZYu9Kd6Kxqr3Be4LPgCC
    9RGA5KRUqi1CApefz8X7KTsdmgMayg0oyONTZe6bbB9NxQk2RnGN41mr5lkr7qOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFNX5WkIkDdt0Ky9oIlqFmI2krbNxMCkGA1UdEQQi
    MCCCEm5zMy5zeW5jZWQuZXhhbXBsZYcEywBxNYcECgADNTAKBggqhkjOPQQDAgNI
    ADBFAiEAxEM/f+RzPgUUkn13oHvEyVW952EZDy5abz1cRg+c3XgCIBGmmE9Hvsol
    2x5Z+kSW5glKSqWM9yEBwZ1297fyMd8W
    -----END CERTIFICATE-----
  synced/ns3.removed/windrose/ns3.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgLdqjI/n1syWDgH31
    rvMXsfjBkiBOtjmFx0bBmoej1/mhRANCAAQ6Iklli70p3orGqvcF7gs+AIL1EYDk
    pFSqLUICl5/PxfspOx2aAxrKDSjI41Nl7ptsH03FCTZGcY3jWavmWSvu
    -----END PRIVATE KEY-----
  synced/ns3.removed/windrose/redis.password: |
    U2YOIYdf-iRCrSHKKo25Rab8vgkmvIyMbBPJivm3Dmw
  synced/ns3.removed/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    @ IN NS ns3
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    ns3 IN A 203.0.113.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns3.removed/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: bafaa5d95fd1bae038ef553c4b8d75f921a2ccc09808ad3540ba4699abd67c45
  synced/ns3.removed/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.3.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.3.53:8053]
      cert_file: ns3.crt
      key_file: ns3.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.3.53:9153

    health:
      name: ns3
      vantage: syd
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.3.53:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://203.0.113.54:6380", username: windrose-ns3, password_file: redis.password, ca_file: ca.crt }
  synced/ns4/NEXT-STEPS.txt: |
    1. On ns4, open port 53 (UDP and TCP) to everybody, 8053 to operators, and 9153 only to Prometheus: the metrics need no token.
       Let all servers and agents reach your endpoints, and port 6380 of all stores.

    2. Add the public key and the Redis user of ns4 on ns1, ns2, ns3 and agent-sin.
       Repeat it later where it fails, and run it also on machines that have no folder here:
         for machine in ns1 ns2 ns3 agent-sin; do ssh root@$machine "windrose fleet trust server:gru/ns4 --key qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI= --password-hash e8f1d937927c39be2d08f99c3fe61f580ced00d2e6bf05cbdc2ff3e770a58355 --store 'rediss://203.0.113.54:6380'" || echo "FAILED: $machine"; done

    3. Set up ns4, with the shared files that ns1 has now.
       If you have edited windrose.yaml on ns1 itself, do the same in the new folder.
       Put windrose's Debian package into this folder as windrose.deb. After an edit of gslb/ or shared/, run "windrose fleet sync --folder-only".
       Each machine gets only its own folder:
         ssh root@ns1 tar -cC /etc/windrose --exclude=./{windrose.yaml,fleet.key,redis.password,ns1.crt,ns1.key,.setup} . | tar -x --no-same-owner -C ns4/windrose
         sed -i '/^user windrose-/d' ns4/redis/redis-windrose.conf && ssh root@ns1 "grep '^user windrose-' /etc/redis/redis-windrose.conf" >> ns4/redis/redis-windrose.conf
         scp -r windrose.deb ns4 root@ns4:
         ssh root@ns4 'apt install -y ./windrose.deb && windrose setup ns4 && rm -r ns4'

    4. Query ns4 from outside:
         windrose query synced.example SOA --server '203.0.113.54:53'

    5. Restart ns1, ns2, ns3 and agent-sin, with the present program and list of stores.
       No query is lost:
         for machine in ns1 ns2 ns3; do ssh root@$machine windrose upgrade || break; done
         ssh root@agent-sin systemctl restart windrose-agent

    6. Wait until ns4 works.
       Go on only when this shows no new problem:
         windrose status --all --check --api https://203.0.113.54:8053

    7. Name the servers for your commands, here and in your scripts:
         export WINDROSE_API="https://192.0.2.53:8053" WINDROSE_API_FALLBACKS="https://198.51.100.53:8053,https://203.0.113.53:8053,https://203.0.113.54:8053"

    8. Change the zones and the list of vantages: add ns4.
       First make sure that gslb/ has the changes of your colleagues:
         windrose apply gslb/gslb.yaml --reason "add ns4"

    9. Add these records to the parent of synced.example:
         synced.example. 300 IN NS ns4.synced.example.
         ns4.synced.example. 300 IN A 203.0.113.54

    10. Check the delegation, and what the fleet still lacks:
         windrose check --production --api https://203.0.113.54:8053

    11. Commit gslb/. Make a new backup of each server, and of this folder.

    This command does steps 2, 3, 4, 5, 6 and 8 for you, and reminds you of the rest:
      windrose fleet sync --package windrose.deb
  synced/ns4/redis/redis-windrose.conf: |
    # A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
    bind 10.0.4.53

    # TLS only. Clients log in with a password.
    port 0
    tls-port 6380
    tls-cert-file "/etc/redis/windrose.crt"
    tls-key-file "/etc/redis/windrose.key"
    tls-auth-clients no

    # Nothing is saved: servers and agents write their entries again after a restart.
    save ""
    appendonly no
    dbfilename windrose.rdb

    # One agent cannot fill the memory.
    maxmemory 512mb
    proto-max-bulk-len 32mb
    maxmemory-clients 128mb

    # One user for each machine, with the SHA-256 hash of its password. "windrose_admin" can only add and remove users.
    user default off
    user windrose_admin #725bfb7ffcb1344e4847a937f1dbe634a6f0c76c3017cde68e09c7a6f4627ef2 on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname
    user windrose-ns1 #cd1afe052d6fb827ef45cb88424190295caa521afafe6fe744d9c3a83d44331c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns2 #ba57448aa3e0675b5466c649051a3c7655ebe009c301fec3f517a408233a3c6c on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
    user windrose-ns4 #e8f1d937927c39be2d08f99c3fe61f580ced00d2e6bf05cbdc2ff3e770a58355 on resetkeys resetchannels -@all ~windrose:{default}:* &windrose:{default} +set +multi +exec +scan +publish +subscribe +auth +select +ping +info +client|setname +cluster|slots +cluster|info +asking +readonly +getrange
  synced/ns4/redis/windrose-admin.password: |
    r5bUGeFGEedjnZOD-2Biwm0gLMcuBniejup-EE_iNlI
  synced/ns4/redis/windrose.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQWIrpleS+dZtzn3v56H6wBjAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMDoxNC4w
    OTBaMB4XDTI3MDEwNDE0MDAxNVoXDTM3MDEwNTAyMDAxNVowDjEMMAoGA1UEAxMD
    bnM0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAENVhFhqrHvKxwiNnDhS6fcXx3
    HhVDxa1QTJ92cuRtPHLM6wSY4DPUZN0fo73+NRCXRmn6NrpKveyZJ9wDBaggAKOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFNX5WkIkDdt0Ky9oIlqFmI2krbNxMCkGA1UdEQQi
    MCCCEm5zNC5zeW5jZWQuZXhhbXBsZYcEywBxNocECgAENTAKBggqhkjOPQQDAgNI
    ADBFAiEAuKmYKBN0IZdGfdbELW/h7ODfpLZDVdyyxtXxaLFxzBsCIFWTrDGnIJHF
    mJn5VY4TfRtmH867LTMGHzA1gAFHudE9
    -----END CERTIFICATE-----
  synced/ns4/redis/windrose.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg1mOcZ8AdMrDa6KoA
    q8qEIzVhgTCy1Wm0sAAXx/EJ5F2hRANCAAQ1WEWGqse8rHCI2cOFLp9xfHceFUPF
    rVBMn3Zy5G08cszrBJjgM9Rk3R+jvf41EJdGafo2ukq97Jkn3AMFqCAA
    -----END PRIVATE KEY-----
  synced/ns4/sync.json: |
    {
      "phase": "joining",
      "sent": {},
      "agreed": {},
      "derived": {
        "shared/tokens.yaml": "a236d1d3ed6c6afddf081af03d129b932042cf26858ac1e2375b0866a0f65f02",
        "gslb/gslb.yaml": "d6f81e0a75fbc8fc8f09ffad81c9a6f9fa5c005f69ac4fed2f43aca989b7b041",
        "gslb/synced.example.zone": "b0f81ab67c998811509c5f72e32e328d73701329616949af4bc4d6df8db7aec7"
      },
      "earlier": [
        "74266f8c43fb249dcb4c9547cffd9934bc4e5488366852fc83dba097ecc7c5da",
        "0057419e875022f56a91b1bb7b9211bb797f2e854ef9c63029fa593faec543b3",
        "a0715c5db50999b9923f63fe6bd047f040089a133c8006b554f208138aa18a72",
        "ed8abcbb328d7c719bad56ea3a8e37430ac42b0c93c1df07dbdf311d9ba59d64",
        "00e2877cb00ea787318c111685f3db42f066995b6a5a2aeb8162774e527beeb0"
      ],
      "receivers": []
    }
  synced/ns4/windrose/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/ns4/windrose/fleet.key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIAMe0Tx5c3rlx+9fT8yRjNDOjcFhW2ubH/STLGcLPooL
    -----END PRIVATE KEY-----
  synced/ns4/windrose/fleet.yaml: |
    # Public keys of all servers and agents
    servers:
      fra/ns1: ["FHFnXaiv8MaEinnTzbc/0gJxN4uaA5WSWXTkR6eXghU="]
      gru/ns4: ["qWFiyaHhrR25MAtQl+NB7M871+0gXD2PFLDCXZyCMZI="]
      iad/ns2: ["zim5bTK3NMFyOqpaXm/VPyvkhao8fe6mCmTyEA7HWM4="]
  synced/ns4/windrose/gslb.yaml: |
    # Made by "windrose init". The settings of all servers, without any secret. Edit them only in gslb/, and keep that in git.
    # After a change: windrose check gslb/gslb.yaml, then windrose apply gslb/gslb.yaml.

    health:
      # Each place with a server or an agent has one vote on what is healthy.
      vantages: { fra: {}, iad: {}, gru: {} }

    sites:
      fra: { title: Frankfurt am Main, at: [50.04, 8.56], country: DE }
      iad: { title: Dulles, at: [38.94, -77.46], country: US }

    # For all checks, also those of teams.
    check_defaults:
      # A check that sets one of these keys still inherits the others.
      inherit: per_key
      # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
      interval: 5s
      fast_interval: 1s
      down_after: 2s
      keep_connection: 10m
      # Clients also leave a pool that stays up, but fails a steady share of its probes.
      when_unreliable: avoid
      vantages: all

    checks:
      web: { type: tcp, port: 443 }

    services:
      web:
        policy: nearest
        checks: [web]
        # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
        linger: 70s
        pools:
          fra: [192.0.2.10]
          iad: [198.51.100.10]

    zones:
      synced.example:
        records: synced.example.zone
        steer: { www: web }
  synced/ns4/windrose/ns4.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBxDCCAWqgAwIBAgIQJln3OiCKgdC/4iHsRqnvijAKBggqhkjOPQQDAjA2MTQw
    MgYDVQQDEyt3aW5kcm9zZSBhdXRob3JpdHkgMjAyNy0wMS0wNVQxNDowMDoxNC4w
    OTBaMB4XDTI3MDEwNDE0MDAxNVoXDTM3MDEwNTAyMDAxNVowDjEMMAoGA1UEAxMD
    bnM0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEfrlG09qg1Tl/pGfEUwM6eHwy
    jfftpbuZtdrG7Tb0BS7VPg0C7BoLymuM3trq3px0FYuuIUAMwMjqiI/tdPJOVaOB
    gTB/MAwGA1UdEwEB/wQCMAAwDgYDVR0PAQH/BAQDAgeAMBMGA1UdJQQMMAoGCCsG
    AQUFBwMBMB8GA1UdIwQYMBaAFNX5WkIkDdt0Ky9oIlqFmI2krbNxMCkGA1UdEQQi
    MCCCEm5zNC5zeW5jZWQuZXhhbXBsZYcEywBxNocECgAENTAKBggqhkjOPQQDAgNI
    ADBFAiBZQwGIGFC1nnsAzQIBhKoJO9Btb1D8DC4IkUPUAbmZTAIhAJk3fmi31Nbh
    M9ACzxkI5OQo7ndMO58q8k4KGquNKrDf
    -----END CERTIFICATE-----
  synced/ns4/windrose/ns4.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgsitUTqhDKNaVTwVu
    ywHCcSHgY5P1OhLDRw9UjSIvrf2hRANCAAR+uUbT2qDVOX+kZ8RTAzp4fDKN9+2l
    u5m12sbtNvQFLtU+DQLsGgvKa4ze2urenHQVi64hQAzAyOqIj+108k5V
    -----END PRIVATE KEY-----
  synced/ns4/windrose/redis.password: |
    KDRWiGollnR5saRwjucxbufiy1ACh7BsElh5oxr_Wbo
  synced/ns4/windrose/synced.example.zone: |
    ; The static records of synced.example. The steered names are in gslb.yaml.
    $TTL 1h
    @ IN SOA ns1 hostmaster ( 1 1h 15m 1w 30s )
    @ IN NS ns1
    @ IN NS ns2
    ns1 IN A 192.0.2.53
    ns2 IN A 198.51.100.53
    synced.example. 3600 IN NS ns4.synced.example.
    ns4.synced.example. 3600 IN A 203.0.113.54
  synced/ns4/windrose/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: bafaa5d95fd1bae038ef553c4b8d75f921a2ccc09808ad3540ba4699abd67c45
  synced/ns4/windrose/windrose.yaml: |
    # Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
    # For sites, checks, services and zones, edit and apply gslb/gslb.yaml. "windrose fleet sync" keeps this copy of it for the first start:
    include: gslb.yaml

    listen: [10.0.4.53:53]
    state_dir: /var/lib/windrose
    # "windrose apply FILE" changes all servers at once. Turn it off if other tools deploy these files.
    revisions: on

    server:
      # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
      check_ds: 5m
      # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
      check_name_servers: on

    control:
      listen: [127.0.0.1:8053, 10.0.4.53:8053]
      cert_file: ns4.crt
      key_file: ns4.key
      tokens: tokens.yaml
      # /metrics, /livez and /readyz, without a token.
      metrics: 10.0.4.53:9153

    health:
      name: ns4
      vantage: gru
      keys: fleet.yaml
      signing_key: fleet.key
      stores:
        - { url: "rediss://192.0.2.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://198.51.100.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
        - { url: "rediss://10.0.4.53:6380", username: windrose-ns4, password_file: redis.password, ca_file: ca.crt }
  synced/operator/admin.token: |
    m1gExWGaW3QFTt6jJgxPIV0VoMA6w86uorbM1seeTrk
  synced/operator/ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsDCCAVagAwIBAgIRALWI45+fLl6vH9QPOruNJeQwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTcu
    MjQ3WjAeFw0yNzAxMDQxNDAwMTdaFw0zNzAxMDUwMjAwMTdaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE3LjI0N1owWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAASU/1/mV/eyUy/qdgLFi94BzHHb0h060ONK
    e6pi5KBQX9qwaP/j0zaoUEL75rtDpzSWfUZuNhikJIq1HVFYlO97o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQUj+wxCpVN
    i0Tk2dKvxUgZojb9+DYwCgYIKoZIzj0EAwIDSAAwRQIgV8xdYN1pPtHI4HJlsOPj
    axULP+4wbEXCL8ef76Kjx9UCIQCq26POT38PGbuIVBjpczBokEgirJ8wM1fWaM+k
    /q3wKA==
    -----END CERTIFICATE-----
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/operator/ca.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgAOfiSV5pEnwlbM/i
    rgll27Cshne6qfOWH4Imtnkd6wChRANCAASU/1/mV/eyUy/qdgLFi94BzHHb0h06
    0ONKe6pi5KBQX9qwaP/j0zaoUEL75rtDpzSWfUZuNhikJIq1HVFYlO97
    -----END PRIVATE KEY-----
  synced/operator/members.yaml: |
    # The machines of the fleet, with the addresses that others use. "windrose fleet add" and "windrose fleet remove" rewrite this file.
    zone: synced.example
    servers:
      ns1: { vantage: fra, addresses: [192.0.2.53:53], private: [10.0.1.53], store: true }
      ns2: { vantage: iad, addresses: [198.51.100.53:53], private: [10.0.2.53], store: true }
      ns4: { vantage: gru, addresses: [203.0.113.54:53], private: [10.0.4.53], store: true }
    agents: []
  synced/operator/retiring.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBsTCCAVagAwIBAgIRALE9DQBUmUlo0/Wk7JjE96EwCgYIKoZIzj0EAwIwNjE0
    MDIGA1UEAxMrd2luZHJvc2UgYXV0aG9yaXR5IDIwMjctMDEtMDVUMTQ6MDA6MTQu
    MDkwWjAeFw0yNzAxMDQxNDAwMTRaFw0zNzAxMDUwMjAwMTRaMDYxNDAyBgNVBAMT
    K3dpbmRyb3NlIGF1dGhvcml0eSAyMDI3LTAxLTA1VDE0OjAwOjE0LjA5MFowWTAT
    BgcqhkjOPQIBBggqhkjOPQMBBwNCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zWpuGM
    CJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1o0UwQzASBgNV
    HRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwICBDAdBgNVHQ4EFgQU1flaQiQN
    23QrL2giWoWYjaSts3EwCgYIKoZIzj0EAwIDSQAwRgIhAJq3RSvRdWQf2wa1o2XL
    Bh44k5Z8zGEAiJJAnQ1DxPhSAiEA63QuB8hbULt+PCkoQWrJnOegkh7Bq9h2J/Xb
    uHZpQ7I=
    -----END CERTIFICATE-----
  synced/operator/retiring.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgKw66TIGV1wGzG6Mo
    CFqMHCc6un3+g224+qBYh5Ob07mhRANCAAQgM9CwylfcSDWbKhkAWPKxmHPFi8zW
    puGMCJSIw3i2PoxpS/OKJ4fDh4AUS7OMdfW477eIak80mOglkUAoqtc1
    -----END PRIVATE KEY-----
  synced/shared/receivers.yaml: |
    # The receivers of all servers. A file that one names, such as its url_file, belongs in this folder.
    # After a change: windrose fleet sync
    notify:
  synced/shared/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    admin:
      role: administer
      sha256: bafaa5d95fd1bae038ef553c4b8d75f921a2ccc09808ad3540ba4699abd67c45
  watch/keys/fleet.yaml: |
    # Public keys of the fleet, made by "windrose keys fleet"
    servers:
      fra/ns1: ["TLgi0ibsdWCE+457ZR5FaI7ioybummdEfGytWqCr9Ss="]
      iad/ns2: ["5SWF4IvpdPJhhAS/8Epfg7IEloPdDUtNcedsof3LNNE="]
  watch/keys/server-fra-ns1.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIGsZyP41uJ6GRxQRU3/eUXJorkAGzeEkr8fgqXJn08uY
    -----END PRIVATE KEY-----
  watch/keys/server-iad-ns2.pem: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIFK4F7wgeIj83tP/DCnsPabix+vQVXuGapm/dZATIz2t
    -----END PRIVATE KEY-----
  watch/tokens.yaml: |
    # Tokens of the control API, by their hashes. Made by "windrose keys token"
    pay-ci:
      role: administer
      team: pay
      sha256: 99feaca8ce4fa1a1d9c251884b5508080ed453af9e7bc628a7fc692218cad10b
    sre:
      role: administer
      sha256: 505e09b15844054623933399868eb4f00781124485eccc85c021a605b7ce16dc
store:
  - - SET
    - windrose:{calm}:server:fra/ns1
    - |-
      {"format":1,"life":1799157692888,"beat":27,"start":1799157692888.158,"parts":{"overrides":2,"challenges":1,"pushes":9,"checks":2,"page":1,"detail":2,"told":1},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":2,"firing":4,"revisions":2,"rollouts":5,"tokens":1,"readings":1,"incidents":2,"days":1},"body":{"cut":false,"words":{"845f6128c70050c2":"AAA="},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157710000,"revision":"2672d9cbb597","bareRevision":"dfd46aed8672","digest":"160c2fb57a3b","digestAt":1799157704329,"sources":"","lived":14127,"trusts":"ipBhd rqvnB","queries":{"answered":0,"lost":0},"load":{},"uptime":17096,"steady":14127,"places":["fra"]}}
      KPHnaHte4AmyKCkpxUBBVYv2uTt7rB9Lg/8MlvN3mJx1nz+nO+ziQWgY6CgKMSs01xgVntb5Ye8xtPeMXc2tDA==
  - - SET
    - windrose:{calm}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"made":[],"cleared":[]}}
      tVB2rVVABldVk7gjs7yHZ1mIZq32nYXdickF2DamOV9His1aOyhIOrkw/rnPLjFttUDGNl1B+WWgeJLU5NXwBg==
  - - SET
    - windrose:{calm}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"list":"845f6128c70050c2","targets":[{"site":"iad","id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"ab153b1161f9ce6d1d44a74aae7f2aa6","address":"127.0.0.1","family":"ipv4","check":{"type":"tcp using passive_when","name":"role","intervalMs":7000,"timeoutMs":1000,"rise":5,"fall":4,"jitter":0.1,"port":1,"expect":"role:master","passiveWhen":{"body":"role:slave"}}},{"site":"syd","id":"c1c26339bb77f0ac8898444bcb71ad20","address":"203.0.113.31","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"sin","id":"ed519c62e647d7cad2fb295bb2d4bb81","address":"203.0.113.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      oURnnG/ica9dKOt/pTuOUC2Yn8BD1fp9ecg9bzRIVqvNyI23bJ3W6sO+gvM9YxgiBVXhNrMgIJZUJFS5VSd1AA==
  - - SET
    - windrose:{calm}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"has":[],"responses":[]}}
      Th5EAUd1U0rl/ZaSjPuVk9Lr/azp7Y9fDBtODUoOib1RwaoDU5Aa8xi8f9oIuzkxO7mW/0umhqieauJboLlTBA==
  - - SET
    - windrose:{calm}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"845f6128c70050c2":{"reasons":[["connection refused",3,[2],false]],"latency":[0,0,0,0,0],"loads":[]}}}
      HfKxW1+dIc1pD3ydkMCXINhwAgtCxmfy7d4doG+FCPy3NEGFkrSMqh9eivvtlvg2er6B86fIHHBDoZ65g/JmBQ==
  - - SET
    - windrose:{calm}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157692888,"part":4,"body":["d2adebde/sin","d2adebde/syd",{}]}
      scn176V8J33SmuY5HmCy5MrIDDGC696HgKTCGMRqv8v79MEfTKeT12M2whlMKDFT0I2LKfDHfgP4vTeKeWJHDw==
  - - SET
    - windrose:{calm}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"has":"67aV9rIQdIH81yInLP_Fbd4D","horizon":0,"open":["syd-20270105T140144Z","sin-20270105T140144Z"],"offered":[]}}
      0GOoG/4lQp08gabxKSdG7ohgN6JgA059rxf9PEbxfBm1pZ/Yyj5kwXtgk0lwZ3LZTLH530/c4yHvTboShVTTDg==
  - - SET
    - windrose:{calm}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      8MsQMnU65ALluLFzVvB7hZHuN9OdCnKaPlEBX35MO1p5l96jvO1sYh4up7gw7jZ25xHKLJJLDphaZllba/z0CA==
  - - SET
    - windrose:{calm}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      +984xHri4aICIOi4fpJLxcYfNY53BO3cuhM2fLynbL1Ue37417WS65Oc0C//F5Jr4t3F3LyyNT1tCtbC53zSCw==
  - - SET
    - windrose:{calm}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      WAD1vZsuPTjcXH7mhWRNSAQbH6vyEXa4XPcu2nMwN9VRkw4AcRMBD83sXsaoUWHkIjpP5sdj77HoCJE8PuFHAQ==
  - - SET
    - windrose:{calm}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      gXP5yJAM/uhVOjy+3eLkjTDZoG85K21UE4aMcVbiRWuc012uprRcvQO1av6I4xpfl0gOLXp2kGUfxZ4XZlfWDw==
  - - SET
    - windrose:{calm}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      5oWpYPdCU3FyQ4xD0c0VV1RlWs7JkzfNR3iSi2Ze2QAoOuUDr51a8VGtmpqwCeDBJ7EWtpS66eg/jd4J6YD+Cw==
  - - SET
    - windrose:{calm}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":[]}
      VwAmGPqHlJyBoE4DpjJxCIZY90yABYeYoS0qywErbqsX8RS1ud3uYm0pe9ne0SLrPZODKBGvH+9i/IKX4TVPAg==
  - - SET
    - windrose:{calm}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"made":[{"id":"98980e3e","target":{"kind":"pool","service":"db","site":"fra"},"action":"drain","reason":"the pool failed and has \"failback: manual\"; to use it again: windrose failback db/fra","author":"windrose","createdAt":1799157704170}],"cleared":[]}}
      ljkuXZ7elpXNEQjZO8sMVZKCR/BZAnLaytJrPY+asWU6K3LLkOkg3ow5q3DvVXL3000fxTWgxz/PeRW+r1JABg==
  - - SET
    - windrose:{calm}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      IlVDDIx84+qUy8v5S+HZ6dYl+s/K/uXCtQvUFFWlm5J2FlQMb8Cf3rlRZ5xw0JqrZ2by85gqqqprU/aCfw9yAg==
  - - SET
    - windrose:{calm}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157692888,"part":9,"body":{"lived":8472,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",183,1799157704145,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["ok","",85,1799157704243,"fra/ns1"],"c1c26339bb77f0ac8898444bcb71ad20":["critical","storm",0,1799157704328,"fra/ns1"],"ed519c62e647d7cad2fb295bb2d4bb81":["critical","storm",71,1799157704257,"fra/ns1"]}}}
      ymLsvbxsqAMqt9GcYAhxK6Yhe+UBO9l/L2K5imqytworIWzHgJK7b9SuHZJipDa7o7pF+9fC/AT7tDGAWQxIBQ==
  - - SET
    - windrose:{calm}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{}}
      vsGuteTt2aUR/QyMQUxYqRrsnacdiknPdVbdbzYKjs+hTuXoUXDsfTod1My6UGTt9pnVnqmcGz/Lsc0xQMglCQ==
  - - SET
    - windrose:{calm}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"outlines":[{"id":"ef1b6785f25ed179","text":"command receiver for cart"}]}}
      Ajaws/vFaP9TfLqmEgIqeaAqM4Y5ok7P6LbHXQbWl5jvnxBCfwmB/+ur9KZ/vTlabBzUUB5CMBb5QUAWtvLmAw==
  - - SET
    - windrose:{calm}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"made":[],"cleared":[]}}
      4D1SNFI2/5DFb3OIXlGJAi4BWCBxxxQpyA4LqDJ3aDGPEfNFEBkO6YkV2LiI+DF7lrYwxi344aTyQg8UNAACDw==
  - - SET
    - windrose:{calm}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1799157692888,"part":2,"body":{"8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4":"H4sIAAAAAAAAA41TwW7bMAz9FULYUdCsZEVWnVZgwy7Ddkh7ig1DlulaqCwZkpLUC/Lvg+TEbdEN2MWSSPrx8ZE8kU4bDESciJJmYL+dRSLIh/v7H8D70n6B7a87sIFD70IcZIjogQPvgd8MwI+wLkKK+rlNQaVNkXfAVxtWsILx0hJKjtq23gVkkxwMEeQRnYATtDLKRgYMAnaMfYwYIhuGtqngXNqgY3KcoPMyHcrtbfSTgK/f4ExBy/aN9WGbrEHbN9bt92yd3sbePcA5pVA9qqe6xU7uTcy5tO3R6yhgRF8/4URB24j+II2ATaDQSWMEfEqXEOsX3yoseEGUFqBH6WODMibUOI0oYNyHnkKMRgBvUziAdwZfAqIaKYzORwGcQtQDun26h3fpXNdRwOcRVawjPkcBJclYc3tKQmGUIegD1scesySNa6clLBh5wJLMKgT0B61w5q2kz5RHZ7SaBEhjrpwDhUuBsFvKqyg4W0tj6tYdrYDgvJ9SFc5kQXNDdqtinWaBr9m6qC79eG3k1UwF5v//TWDBze3f8dvP7IYzXhRsfbtgtE0uBRaME3RSG3dAn8XW6FMNnZd5jCqa3Y1UTwIGaffSXJHgmnl+GG0fE8bNML//Isc18YVmnt0dv12xgq3YJhX/jvmmqOZsSqoe/0P81MLqvRbXjbvokPY4u/NW47McxnnYPCrn2yBgWXcKIeIsztz/9KVJR2gbeuWVj4Sd0Mn5/AefGUPyOQQAAA=="}}
      Q/cPUhhoxoxPNQUDVPqmNiCUK1NpwHnGgo1yyBFIP8SP2ext9h2KpcVbHS4cSf0wKRvCMwr8pRljBLH50MegBw==
  - - SET
    - windrose:{calm}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"made":[],"cleared":[]}}
      0ChBZ8zkQOVRpknUrCSviOkUQpq9qU8W/kTd24fPOEXCnx9kPP+WWTlerxNGlBj/3k3xVyFZ8zLQpmlIhq42DA==
  - - SET
    - windrose:{calm}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1799157692888,"part":5,"body":{"ledger":[{"kind":"apply","author":"root","reason":"calmer","plan":"Plan: 1 zone removed (forms.example.); 1 name without a healthy endpoint (cache.calm.example.); 3 names removed (forms.example., ns1.forms.example., ...); 1 probe failed; 1 check not run in full; n...\n! cache.calm.example. is new, and has no healthy endpoint (cache)\n- www.forms.example. is no longer steered (was web)\n+ cart.calm.example. is steered by cart\n+ db.calm.example. is steered by db\n! check role, 1 target: 1 failed\n- forms.example. NS 3600 ns1.forms.example.\n- forms.example. SOA 3600 ns1.forms.example. hostmaster.forms.example. 1 3600 900 604800 30\n- ns1.forms.example. A 3600 127.0.0.1\n+ calm.example. NS 3600 ns1.calm.example.\n+ calm.example. SOA 3600 ns1.calm.example. hostmaster.calm.example. 1 3600 900 604800 30\n+ ns1.calm.example. A 3600 127.0.0.1\n? check heartbeat, 4 targets: 4 not run (a push check is not probed)\n+ sites.iad: { country: US } added\n+ sites.sin: { country: SG } added\n+ sites.syd: { country: AU } added\n+ checks.heartbeat: { type: push, ttl: 1d } added\n+ checks.role added\n- services.web: { policy: all, ttl: 1s, pools: { fra: [192.0.2.99] } } removed\nand 7 more","origin":"vm:/tmp/windrose-release-N7NOst/calmer/gslb.yaml","allowUnserved":true,"content":"8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4","id":"283799a5c4","first":"fra/ns1","at":1799157702509,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157703772}],"serving":"8d8fecbe4ffa2e11882b7c42e6af958fa9cc0061d8f30a3e35ffc3e400ca82c4","waiting":[]}}
      fmcl+H26PgoGmQ2801q1tUAFBtysRG9CDFXeyLmfVu9yIPZp7j08C282n/z2hHNELoSZX2LBSHRFxoDVLpAWCg==
  - - SET
    - windrose:{calm}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"digest":"18c29db3d879d703","tokens":[{"id":"43e3a71c821e8894","name":"oncall"}]}}
      S4Dsgtifppy+Xl5PGpkCZawZDtCJBRrkq97XtLTaFbn4e8SHJlSBleEUAyCR0gzkzvZsC0Y9dy5o/x8Ryr2RAg==
  - - SET
    - windrose:{calm}:server:fra/ns1:told
    - |-
      {"format":1,"life":1799157692888,"part":1,"body":{"d2adebde/sin":{"status":"down","harms":"aQY9Jl3z jXcG6Q2L drEJjhlj","pages":[{"update":0,"at":1799157710090,"own":"aQY9Jl3z jXcG6Q2L drEJjhlj","claims":"aQY9Jl3z 7UcH7XCN 6aZbSIkA 79vkba-f cJpGiv5A 0kskpwKj"}],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T140144Z","at":1799157710171,"isOwn":true}}}
      UadjM9THWQH1zAJrPhZtxGdHfcgU76ly3JITldj7m9hVLLOu8D87OoHCh3PGKrIb7qklqm8urcoWPBDVTDz0AA==
  - - SET
    - windrose:{default}:agent:sin/probe-1
    - |-
      {"format":1,"life":1799157442991,"beat":9,"start":1799157442991.889,"parts":{"detail":1},"body":{"left":true}}
      MNo0iD7puUtb+pvY/MuOxDjztQ0Xo8tCmklzYLP8eQScBWQaGtDO25jH8jQDiSC2FOVjl2x4ktcHnDe4vjxHCA==
  - - SET
    - windrose:{default}:agent:sin/probe-1:detail
    - |-
      {"format":1,"life":1799157442991,"part":1,"body":{"d4f543a1ddce3456":{"reasons":[["status 200",1,[0],false]],"latency":[8.1,0,0],"loads":[]}}}
      4Z5T6v135USGVbL3REwxaixkJP55dIcgK5iACKuKq52vGsTHmonrlHuO1EduF5v0Urz5hridOlY2t7jNeVELAA==
  - - SET
    - windrose:{default}:server:fra/ns1
    - |-
      {"format":1,"life":1799157441477,"beat":20,"start":1799157441477.318,"parts":{"overrides":6,"challenges":2,"pushes":4,"checks":1,"page":1,"detail":2},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"tokens":1,"readings":1,"incidents":3,"days":2,"traffic":1},"body":{"cut":false,"words":{"d4f543a1ddce3456":"AQ=="},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157460000,"revision":"34df199eb0dd","bareRevision":"2bc3b0ec56a7","digest":"69098055697b","digestAt":1799157447455,"sources":"","lived":16041,"trusts":"29BAD U6-fN","queries":{"answered":0.07138185978706221,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":null,"keeps":1,"takes":1}},"sought":0},"uptime":16740,"steady":16041,"places":["fra","sin"]}}
      y5gO5BnCUMyNcEG2Y0NHZWUFgiD6xQpvfB102oEEA8xqSjTJ0w+IQWRxaUKd1tkEwbP+puARGmSzEhxt9JHfCA==
  - - SET
    - windrose:{default}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157441477,"part":2,"body":{"made":[{"id":"3ac5fe141b","name":"_acme-challenge.www.gslb.example.","value":"frozen-frozen-frozen-frozen-frozen-frozen-0","author":"certbot","createdAt":1799157447492,"expiresAt":1799762247492}],"cleared":[],"ends":{"start":1799157441477.318,"at":{"3ac5fe141b":604806016}}}}
      ybkTAGhGOpv/QIbPqus1TxlwaZuuo3ylLWhaKS0wI1pn2Pg6+v50eDY+T926lzCgy1pEP/tbr9mpJ9GNyMnpAw==
  - - SET
    - windrose:{default}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"list":"d4f543a1ddce3456","targets":[{"pool":"oo8cys","site":"iad","id":"0c30f1ba14f8e66c3c42ca42629654d4","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"app","intervalMs":4000,"timeoutMs":3500,"rise":5,"fall":6,"jitter":0.1,"downAfterMs":20000,"keepConnectionMs":600000,"port":21316,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536,"ownTiming":{"fall":3}}},{"site":"iad","id":"1d91953b8aaf19d101fd6d00104f140a","address":"198.51.100.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      D3mdmGbRs7nVNMumbbgy3RWfzGm8p+4SWKUjh8IvBeBDBEqCBClXuwv1t4Ypi0Anfu6cLbl2GLy8DCnYb2waDg==
  - - SET
    - windrose:{default}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157441477,"part":2,"body":{"has":[[20823,2,100486459,100480]],"responses":[]}}
      1GtdIuZHnXRdpBS/dTjA8bvNyS9WjDRdud9/n/R4tf4YETNmVb7/dar0ue4n639G1wlmy/7eFIXKi7XGKXD4BA==
  - - SET
    - windrose:{default}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157441477,"part":2,"body":{"d4f543a1ddce3456":{"reasons":[["status 200",1,[0],false]],"latency":[4.8,0,0],"loads":[]}}}
      N0x/IlXWOrRKaBb6SaxmoRhxJcL87vDvV1U+SOZSezF7mcouRCn3o1HyaTX2O49E8BA+ILitdrz8uaMTTnHxBA==
  - - SET
    - windrose:{default}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157441477,"part":2,"body":[{}]}
      dOAR/+k3HRLAQuvfiJyuso1UznC/HrqkkK0RudCgjMHqf3HeeYoGiZXElyNgFYMpn6x81yl3FpdaTrpMO/44AA==
  - - SET
    - windrose:{default}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157441477,"part":3,"body":{"has":"uC9syGVr","horizon":0,"open":["fra-20270105T135725Z"],"offered":[]}}
      l2A8l84GdaF6fzhtV0JIM1BH/8EHuFIaNiMxBfajcPmDp9oJcza5R0Vrp/keScu7gCU9lrVobwNvwqlGMr8fAw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      NpxZCd+ydyMsItV6c/birIcX1huj1ScQDB8REr5ZXbLBIc/SkZM84hQZkplcWBTsNQSIL+Dg0K3HYVVFMn81Dw==
  - - SET
    - windrose:{default}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      CUy4m+KgC4V8Xfwqr+Prb1n3aL5gmV2GBXuXDPdFj0dzfOJ2Ag+vvZWLHr9oVmt1nd+BdD/ZBs4031eB4KaDBA==
  - - SET
    - windrose:{default}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      ajXGoC/E2F2Bm7pWpJd+X18VJpXT4m1vFDPA6SmdSY1nSH1E6u52IGh5qugMwVBkglnmHA+bdT0dfMc2jIkQAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      +Mdr7pRdlaSsrKp7rrSxe+5v/j8RtnEumKOT2EKNXFdmZQJ5TRhu44aJmd7bdPJBWHzQmXfqASN2LViZbc/kDg==
  - - SET
    - windrose:{default}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      jm7SbGyFIRUdO4wM8jvM2NXp5tln/NHQY7BRzuiHrWPPQL7GXLhvQeIw4aABGc0MFynCzfJcokfJmzLCi9L5CQ==
  - - SET
    - windrose:{default}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":[]}
      fF+uJtm6qNDC7/9tiRXm8L4HoCTXNA4wr2MP9W2ChnMwnt76qIlkxTk3duV30UkKmpgsZqA+t5UMm8Q9eNP5DA==
  - - SET
    - windrose:{default}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157441477,"part":6,"body":{"made":[{"id":"366ba8f0a9","target":{"kind":"endpoint","service":"web","site":"fra","endpoint":"192.0.2.12"},"action":"drain","reason":"kernel","author":"alice","createdAt":1799157446108},{"id":"8d416b7312","target":{"kind":"pool","service":"web","site":"sin"},"action":"down","reason":"flood","author":"bob","createdAt":1799157446705,"expiresAt":1801749446705},{"id":"366ba8f0aa","target":{"kind":"site","site":"fra"},"action":"drain","reason":"cleared","author":"alice","createdAt":1799157447407}],"cleared":[{"id":"366ba8f0aa","by":"bob","at":1799157447454}],"planned":[{"id":"8d416b7313","target":{"kind":"site","site":"iad"},"action":"drain","reason":"planned","author":"alice","createdAt":1799157447095,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1799157441477.318,"at":{"8d416b7312":2592005228}}}}
      I8RezIXMHyMYizTdHr0N7PBZQwQWU3D1Q8kqe9Tt+XgwrJC+4Ak8fp3UD3wyBWo/9Tsfux/625+Q5gRCw/MZDg==
  - - SET
    - windrose:{default}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      NZtpMnlRsYe2UA67lnp7+aO23nbORu37edycujvgfdK7rU+nnXIj0dVwYSXEJv0AAUwbDbhYre+CVCCqTqUiDg==
  - - SET
    - windrose:{default}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157441477,"part":4,"body":{"lived":3551,"last":{"1d91953b8aaf19d101fd6d00104f140a":["ok","",20,1799157445707,"fra/ns1"],"34ba3bd678f7285c843a054e670d96c3":["critical","disk",0,1799157445727,"fra/ns1"]}}}
      ZCtynKRjYfPTGY0GNmNzXMkpEQzZTmYjsI2FeMc+cLJBXkx/X3g2qo9ydHjLOPYbmfbiam8Ycg6GZVR5GZ3mDA==
  - - SET
    - windrose:{default}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{}}
      kNKnp4HZptF4Tyg8Do+QkoiaBbeSfb55Gf4VSQCnmAqQnhhDTcGr5EJ+v8kyrGyFhL8AAhYCxygLXPFToXUiCg==
  - - SET
    - windrose:{default}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"outlines":[]}}
      74okgmlPW3E1vVzF/jscnnh08+eT790uwXKYZbr1/gbKI6QTwx29Ed9Yvrk9DdV2Mkio6OJSGBKN5ffwpZDBBw==
  - - SET
    - windrose:{default}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"made":[],"cleared":[]}}
      TJTDynDuxXkWa81vWCgbSwZSt37tHFvzodzAPrwty2tGVOr/23lVE4ojSYiwm7IZ3PBM93vHgcsS3DOZm3wHAQ==
  - - SET
    - windrose:{default}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"made":[],"cleared":[]}}
      I6A6Y/jMGpfFFw+xwuPq2W9IIoZQzib0hIE8u21+nzOYVQ+eaurSaxxgDzZHRI6OSEqKXNbYAitx0Ru2eAUaCQ==
  - - SET
    - windrose:{default}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"digest":"8cc926643feb5a2b","tokens":[{"id":"e5dea11f99e9a254","name":"grafana"},{"id":"4ac7fca39948b853","name":"alice"},{"id":"a38848e4340dffbd","name":"batch"}]}}
      sUfU5qSNttAwO5+xuFsVsTDADiQ3mHgsBakHrylPg2sU0E2QM13y2HVTxwFUTVaK3+IWdtwADWGdU0JDW/GiDA==
  - - SET
    - windrose:{default}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1799157441477,"part":1,"body":{"at":1799157450232,"firstAt":1799157442220,"spans":{"hour":{"series":[[1799157420000,{"queries":[["",1]]}]],"since":1799157300000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}},"day":{"series":[[1799156700000,{"queries":[["",1]]}]],"since":1799154000000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}},"week":{"series":[[1799154000000,{"queries":[["",1]]}]],"since":1799150400000,"lists":{"queries":[["",1]],"zones":[["copy.example.",1]],"types":[["TXT",1]],"rcodes":[["NOERROR",1]],"names":[["note.copy.example.",1]],"countries":[["",1]],"resolversWithoutSubnet":[["127.0.0.1",1]]}}},"classes":[]}}
      vL7cZp+H2JeBitKov0I4q+uBWfuxx/B4YIb+tOR/+7VYmaeaOWz7HkJsfs5rEPa70nC0LY6CC0OJoTGQLC1xBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1
    - |-
      {"format":1,"life":1799157526844,"beat":35,"start":1799157526844.616,"parts":{"overrides":2,"challenges":1,"pushes":8,"checks":2,"page":1,"detail":2,"told":2},"more":{"revoked":1,"resolved":1,"listsa":2,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":2,"firing":5,"revisions":4,"rollouts":10,"tokens":1,"readings":1,"incidents":2,"days":1},"body":{"cut":false,"words":{"09d0d8fce8bc5094":"AA=="},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157540000,"revision":"6cd4ec94138b","bareRevision":"378af8c0648c","digest":"d0598eda219c","digestAt":1799157537076,"sources":",,,-,,,,,,,,,,,,","lived":8294,"trusts":"eabLz E0YQl","queries":{"answered":0,"lost":0},"load":{},"uptime":10235,"steady":8294,"places":["fra"]}}
      Cs7+qZNyWEAv3rKCOc4HX/HPQFmk6pIUOI9Cf4ys9pfjC2sFEMhA+FBopo4lzcej1cbqRvFxZGqkekVarwv0Bw==
  - - SET
    - windrose:{firm}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"made":[],"cleared":[]}}
      OwmhmF5hxvs7d4TM+1YYbDIuXmIITixuOlvQGYwqObsnzBuxVVLaKkmEXa2gR5QOW66UU4Eb1AQYL0OrAM/TBw==
  - - SET
    - windrose:{firm}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"list":"09d0d8fce8bc5094","targets":[{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"cart","id":"54efcfd2ca0b8ee854f6829ba7a12ea9","address":"192.0.2.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","owner":"cart","id":"652035ee6a7ce94265ad24a3bd00c5ad","address":"198.51.100.30","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}}]}}
      OXLg/CBWoGABge6gmI18tkw0Ly3cyRj7OST85iygFu7c6rpZMjCEYegXN7dciJYYKjCJkTVjv8aYV3xc4TT+AQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"has":[[20823,1,50328881,50320]],"responses":[]}}
      E5l//olJyceAI1ypsotyzP46Opq7i+HVp2bjMv6ToNdsfhNpdx48sDKu2yROHyfgrgtqmQrQ3NiNCcRj4PKSBA==
  - - SET
    - windrose:{firm}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"09d0d8fce8bc5094":{"reasons":[],"latency":[0,0,0,0],"loads":[]}}}
      trPy42Bt2Uu0jnOt2RJiz/mxPdSFRpDCAHZyK/tdmDNRqCksLGGe3bPRbVdd0zwjc7kke/ZkB12PyQtCqVmeCw==
  - - SET
    - windrose:{firm}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157526844,"part":5,"body":["12178310/fra",{}]}
      opwCoWweZtlx47P6qhVxY6Y4hm2xbSV6g+7tI+2/1g1e++Ye2laCPpwiBtASvcgHpxNR169nEa8zurlgDle8BQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"has":"d6gmA2pZlChVYex4","horizon":0,"open":["fra-20270105T135855Z","sin-20270105T135855Z"],"offered":[]}}
      VoPxE11ZGn1BjowXkMyU9HAJ0r7LFjj6DVDmvjNHYNNfOwTdG67PGtOcQs2BLzfnONxcAqI3W4j7LCq/Smz4Cg==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":[{"service":"made.apps.firm.example","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.77","ttl":60}],"since":[1799157535577],"at":1799157535577,"writtenAt":1799157535562,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.77":1799157535577},"others":[0,0]}}]}
      XxS6n3nsHU7s9DweJtpxAd9xoV3ISUxCeegBo69Afyco7mZVORbw4bdhr+Uja4vcGv2RevZgfQW+XwjTsk+eCQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":[]}
      aCTGPHto22hkck4hBaUHcCuSprrOmNPyoGSVXbMYyqdzkmpvaNT1qDptDjNEIEuN15TpcaTfe9UZwaY1GHj4DQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":[]}
      sIBwyok18sEFk732qrXkSZU2WPODZ6N5j68wK1VA4bf7KJskxJ/i+x74pQZBTORpykSqT0gcnngaTDuXI263Dg==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":[]}
      S2UpzTqNU8Q0egWrnbG54hpQfaaeTyxpQRkS0fLTAL2w5238LpsPFTorB4Q3OSy580YWiZWXrZRnB5Dcx4RiAQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":[]}
      ckNwFQJ7efAn+iGp2lTo0Nk4x4lVQiLQeKXcRVU2sr7cfRTc3XrSIAekN3z82lNx04chBxVeBKuWWkqcwJppBA==
  - - SET
    - windrose:{firm}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":[]}
      FrCFXA+XKAZW42GLS4cpYKEfyo9V9769pVLQw7nmj4UqR6ldYKBHfIqqXnTfNglYQcPkLm6hWFMIQeDFIsPMBw==
  - - SET
    - windrose:{firm}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"made":[],"cleared":[],"partial":[{"id":"26d1bb9354","target":{"kind":"pool","service":"cart","site":"iad"},"action":"drain","percent":10,"reason":"deploy","author":"cart-ci (team cart)","createdAt":1799157535720}]}}
      RfXX+KOZ4vaW3oEXry/XI6JgJVrprdBifely2v/4PZmWgNp+AS+TDO203ACupMNgij77UkPZxv8CvNZKTDnBDg==
  - - SET
    - windrose:{firm}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"url":null,"addresses":["127.0.0.1"],"isProxied":true}}
      q2h3jI9B2ysuAHd2CTLi3rNqyGFqqmMHuKn5OXrzbc+RixdscFxpORtncc/x9MDbHvM2GDFl76eAltH/silECA==
  - - SET
    - windrose:{firm}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157526844,"part":8,"body":{"lived":8292,"last":{"3e3eb96ff777e3567907a83c84323c30":["ok","",0,1799157537074,"fra/ns1"],"54efcfd2ca0b8ee854f6829ba7a12ea9":["critical","fire",1145,1799157535929,"fra/ns1"],"652035ee6a7ce94265ad24a3bd00c5ad":["ok","",2995,1799157534080,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",7686,1799157529388,"fra/ns1"]}}}
      nqobqG0q54I1oYArMBWV1DMjopGREL9lYUj8qdGdk6XshbQdmtTdx/Zm3/9i4F3zbWvCO+JmlGnh8gpdjhHDBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{}}
      GWNpH7i4q0f4tf7SljQbKX2NN2jbNWcSTalrfqIp22g6AsQm76Aue7iZeXprM1Oou9TZY4A4WlWh/qYq0ySMBA==
  - - SET
    - windrose:{firm}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"21cd1860":"/bin/false: the last notification failed: exit code 1","outlines":[{"id":"19b5ead9e021676b","text":"command receiver for all services of team cart","team":"cart"},{"id":"0946f792ac1de368","text":"command receiver for wiki"}]}}
      mSfIBYLfmS1WUdgCqkcCbHcUdPmulLzkA4yzL202j+KMt4KVWd3xclC3kB/sd1MI+GE8WWqSNhUcNJfoUU9vCQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"made":[],"cleared":[]}}
      YjurXJk3GjWqhvJ6omtYsKQ2z4UglK/47Ljl5s/6ds2lAUUbqXSjllNwH2LRmSzXmxivKNoLAcdB15UhfodiAQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1799157526844,"part":4,"body":{"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4":"H4sIAAAAAAAAA+VTwY7TMBD9lZHFCUXeuGWB9YmVQFwQHFokpCQHN5lurCZ2ZLtbSpV/R2Mn3Vb0gMSRSxJPxm/em3lzYlvdoWfyxLba9fyXNcgke7VefwHRluYDrL49gvECWutDr3xABwJEC+K+B3GAZe4p6+uKkkpDmY8gFu94znMuSsMydtCmcdYjP6q+Y5I9oZVwgkYFtVEevYSC87uAPvC+bzYVjKXxOtCPE2ydoldt9ya4o4SPn2DMQKvmKvp9RVGvzVV09RlGAqtbrHcRrUXlwgZVoEM4Dihh2Ps2gxA6CaJJ+R7ds67Ry9IAHPROU/ZgO10fJWyV7uwzuvmOz2DGL87wVQaDtV2sGVkVi3xJDRFL/javJgGFeHjP7wUXeU7RVBxADcNlQdV1F7XOsLExxXSJxpboxiniT9UPHcYAgMPausZLOE84xX1AdASVJNIzEQAI2A+dmkZQstdcDYMvmSRuc85+aFJGcYLg9ZMkSnyHRxpEwHjMLpGKF6AqA4PhYF1sm3hY8JwveH63eFPBWJUmoOqTnlq5MOkwqo8wFOKXOrNI8Y9wyarp4u1SGVz0P9ZO6TfGWRo2ZiyyolWhUmllpt2JtafdMTZgJAPLPIf1jzWUzGNtTQN2C6FFIJySxd2gz3kvrmwXdf+L7ZI/Zr3Lm6Zb5lf+oVuX9iHzzh5JfKKsMXux1Fl4wqEuDQ6ftd3/VV+22vnwP7RlHMffDqY8lGsFAAA="}}
      KWr42rHQfJ0sHH895qfgQbu9BxpeYNzoIcxs4NELn6p3j/HmybbOmEqQ5hwtgzM+wub0F35fu3qUb6vhRDCNAw==
  - - SET
    - windrose:{firm}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"made":[],"cleared":[]}}
      2u0KJl1+FfHwl/SGXoNE84U12xR9vhkDKkUJ5tqHw0UPwFdkxOK4npCgnXGuPzDXKuF/a0sZy3UqfL8F1kqVDw==
  - - SET
    - windrose:{firm}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1799157526844,"part":10,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n~ note.cart.firm.example. TXT 300 \"first of the team\" -> 300 \"second of the team\"","origin":"vm:/tmp/windrose-release-N7NOst/cart/cart.yaml","reason":"second","kind":"apply","author":"root","team":"cart","previous":"0a61fa6142","heads":{},"ownContent":"c3bb0a5d31623a9cfc75cb4f9e0a92a500679555f5ddabe14a5ca840c2ec610d","content":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","id":"43f1934ec1","first":"fra/ns1","at":1799157535307,"parent":"0a61fa6142","knew":["0a61fa6142"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1799157535361},{"plan":"Plan: 1 check not run in full; no clients are known to move between sites.\n+ cart.firm.example. is steered by cart\n+ note.cart.firm.example. TXT 300 \"first of the team\"\n? check heartbeat, 2 targets: 2 not run (a push check is not probed)\n+ services.cart added\n~ zones[\"firm.example\"].steer.cart is cart, was not set","origin":"vm:/tmp/windrose-release-N7NOst/cart/cart.yaml","allowUnserved":true,"reason":"first","kind":"apply","author":"root","team":"cart","previous":null,"heads":{},"ownContent":"45af6501b7a254d713877671d4cfc918e34b1e413a17d807e97ce258e22ccdb4","content":"dcf2e15be78ecd05a2a22b037b7b76ab835da928a4f77f515ed79c1ad105b6ef","id":"0a61fa6142","first":"fra/ns1","at":1799157533651,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157533983}],"serving":"2bea00d0cbd55a71fa9cfe18fa5ca48d420c8762afa5daae7cfce91adbcf2dd4","waiting":[]}}
      KWotzomSUds9UEOE2mu0DU7xbAUsntRH8kDW5rin6Kal6MCcOHk4ToFd36nqFZ53Jl7k+S9CpeLH0o6o93nOCw==
  - - SET
    - windrose:{firm}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157526844,"part":1,"body":{"digest":"29c0d3caa80aa2a1","tokens":[{"id":"8e15ecda05042eb3","name":"cart-ci"},{"id":"f193ea62e3fb8e17","name":"local"},{"id":"d0198a63038c647c","name":"platform"}]}}
      JMWysJekQrlvvkbxzfz0Zl2vD9JER3FnRFQNEDvCVjOLE7P3LyGFmm2RKMQIkB/L65DLMKvdgSHXCOWhhDhmBQ==
  - - SET
    - windrose:{firm}:server:fra/ns1:told
    - |-
      {"format":1,"life":1799157526844,"part":2,"body":{"21cd1860/attempt:0:sin":{"status":"down","update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T135855Z","harms":"WG3mow8- z4kzkLeh","at":1799157536115,"isOwn":true},"12178310/fra":{"status":"down","harms":"jXcG6Q2L drEJjhlj","update":0,"hasNewKeys":true,"services":1,"id":"fra-20270105T135855Z","at":1799157536989,"isOwn":true}}}
      CDAIZ43l1WC6xlF1O9nVi+UTBBYLFg2K9KZkRSOPhZVsGwcqE0H/dsjhyRCr3MBXgHXjc7OBnPv3PTuozrCXCg==
  - - SET
    - windrose:{forms}:server:fra/ns1
    - |-
      {"format":1,"life":1799157672414,"beat":14,"start":1799157672414.484,"parts":{"overrides":1,"challenges":1,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"revisions":3,"rollouts":7,"readings":1,"incidents":1,"days":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157680000,"revision":"c0f38fbd47b9","bareRevision":"bc9782eda45f","digest":"28d86c56b3bf","digestAt":1799157679296,"sources":"","lived":7697,"trusts":"OOZhX nzYV8","queries":{"answered":0,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":9451,"steady":7697,"places":["fra"]}}
      +/ExbVwSF+At3e8lYdzoq6h6BnbIZQTn6cz7gLX6fouXl8l3F0AJloaO5O63m0s/l5Bqgs9P0oZEhzIC8IJEDA==
  - - SET
    - windrose:{forms}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"made":[],"cleared":[]}}
      tuWV4RSDCiFMfOKQfJT/GC7G/9spCC4ZyKB0BUHVVnwIqhSsTCPjcHG9ONywaq5B5LoFXj6x1i3FkoxJGWfuDw==
  - - SET
    - windrose:{forms}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      TYl3KL36yb9PaFsNb7QeIXbBECJXVTtaRQiKtKEc8TFV7Ziu/Yfvlsr9btKakYxdSpUpVEdo6uQ694NuzxoXCg==
  - - SET
    - windrose:{forms}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"has":[],"responses":[]}}
      YFWk5oc03pEppqrGbK8IJREmbm9ziZCr8002hUcNc89LMRbwjLXF5D1paT659BDj1hY0D8NoK9VWOJI++FqbBw==
  - - SET
    - windrose:{forms}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      bjKD+G8BfmC1PhCaBq/EHgbqBDiANjfB0L5UliNCPKZC1Gwjh1EaLH7bIy8KaxC+WXTmkw3xv2Sz5uTJb3SzCw==
  - - SET
    - windrose:{forms}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157672414,"part":2,"body":[{}]}
      kF0Ty4MoLfuWyzAb3bytC16e8y+/O0knRO/OwUBU0jMgFKurt8iqi6l7CqdiMuRJws7NnaPb8e5oP3dERAa9BA==
  - - SET
    - windrose:{forms}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      UoU51x6BztD/wvFnD4wKsmXiJdH4iaVjGGp2BVAv0si6Wuiw9fYHCYDXIycT2cXhCjcpWAGfjufkJHu85d+zCA==
  - - SET
    - windrose:{forms}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      Sz4xfVMFWsV6y2HaiiiEp+dFijiXz/L2yBUh0cCQ216x8dbtwRmv4/oA5jWoZprX7eNYgdZrJa1b59PGorcxDQ==
  - - SET
    - windrose:{forms}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      jNsIrl3Xm0vJd+fbJ9bdt1tw/zLrNIn203BBkzEoYg5ejqIe8WB1jgnaRZzw7akjBAoQ5DVPFMb0yGYnGhz1CA==
  - - SET
    - windrose:{forms}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      6Bgn+AXEIyCULarY/Mmasa0ubvKIc7cinxYulGv98qLw+XZwzqry/4V9+BbKL8s3Qqk782+zWvrf7ESm9pyXDw==
  - - SET
    - windrose:{forms}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      6VfdBxLbKLJrmpHfj56mwMkHa44/I5959Uq0ZjFCX3BysfJ6EvFWdjoqf2KDRD1uyREoIxFHGKKe8c8J0OqBAQ==
  - - SET
    - windrose:{forms}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      vPv/Wupv8I8LW6eNmtLRv9+JVO3p32kPKfnPeaa9XN5UALmUDfPHkRjJexeNFlBBV/0mqnJ9qTu6dijSFg0zBA==
  - - SET
    - windrose:{forms}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":[]}
      jXRdDxgd18ywTVv03Y6PgheSVP9x9wXsSi1iUul2a1Uvy4ObGVBELIKZk4h4qX6IXQWi3Hp4El/B3YPi31ksDQ==
  - - SET
    - windrose:{forms}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"made":[],"cleared":[]}}
      4bc/PP0id/LaCGPVk4buq7dL/ZFp044pFFaEYYFLmqfK15nb8l+gZQkwbJAr0d/kMPPX7FV/YHonl7DW9KSaDw==
  - - SET
    - windrose:{forms}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      HGq+spCPdXj+M4gwRXl0XTprOJXH6fW0ELWirl6lpoQ0qr+9grICDYEDxBXu13Pm60M6ONwgYfWdiexiap4TCA==
  - - SET
    - windrose:{forms}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"lived":19,"last":{}}}
      LgNlLyBzRRdZE1l7wYjawNjEJxgU2JwjKi8TGCJYJHUo3iBCrMbVbfs8HzYW1Wu+lDN/Xjo/eKUj5qV7LAD6CA==
  - - SET
    - windrose:{forms}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{}}
      ppTNES6ABAB1VBxJgbFreUz9A2yr3ElXyCR4d+WlLSTQ6SOMsbbUX2Ks0L2ecQzikVz2Qkbc5cpBg+4I7e11BA==
  - - SET
    - windrose:{forms}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"outlines":[]}}
      LvV7fVIRt1SnJRcYlkwER8MwpD/iq3ejC/fbhDgGn92bz5X8u+FrVw2Djy04ZhUK4FK0C7hWy1TfAlMgWOECCA==
  - - SET
    - windrose:{forms}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"made":[],"cleared":[]}}
      1qc5+VhovGW56H1xB5M0nTpbkD4a5sRlxQ2+cGErhkVWJmUJak71HDlKczuQOWceP8myWe0FHcybMmhHCaMJCg==
  - - SET
    - windrose:{forms}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1799157672414,"part":3,"body":{"fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766":"H4sIAAAAAAAAA+1WwW7bOBD9lQHRo8qKzqZN2UsMtNhDiuRgFwgQBQUtUTERijJIOkrW8GW/RB+w573sYQH1T/oD/YWCIhWbgRogCNBTfPAzZ4Yzo6fhozeoFJIbRDdoIa7wX7XiiKJsnaZp+srDPILPHsAD8bD0kCmPx1HMzMOZh2nkCxtMlA2ipHUUYj1UHtiYj3vQY42Oth0bD6MKsa+JjAce0qiJcQ5OIyoee/hh/2PMTMd6m3h45wFHvY2uxgvWY1xCNALn0Sr4sjA0Cw/Cw5WH11G2UKmIIlnkS6LcJ6HEusjLt/63jMKH4plCCZLCWsmHUX4Z4pchfvIQy2g0bQQySvr7JtsjSlDF9DUv8B2rJKLIjbmhmQIoa10ZzG9ZtZKcwgY0z2tdGAphhwtNwFjOtXM3TUOh4QvYBuNXdxVQUKziBttbC1uXNhynsbx7J83HuitkLHC4WnxUI1RRN+OtDr5dtFmxnI8HB9cQu+Pm/hor8rLsv/nTdUC/6MG9HjzKxRN04UGe36cP44WfqxPNmE7EL4BFq/gVh6aun6cMDx4NJej+BCOKYikbHaoiKtxEvsUvi4TDF2TIcH0j8qBEDV/0CLCqpcjvKCjONDfWG62VFIjxi5ytWC7snTvNQsphWy2NO+qlZhQuyPsJTvEEk/QyAcGK3nSEDwkmaeqtRigKF5P0AKeYkANnDJKwJxLu78B8/rlryTLTx107O5t2rTKka5e1sRUzluuuJc7fteSw6lrSdO1Bavro01kfnOl+x7RryeQdTl29TP/4739VW9618/N512ZI1a8XmrPrru3LZyjTKEGDuAXOMmWEHcTbPegGrLBO406+/SsVfP/7nwTyeq2svqPw8VOyR9YGbphccwp/9DOfgGX6ilsKKT6CrVfOnqnNLsOXWVBUx9WeffZnoGpffANXQJbwIeioOobZ2RSUIbDjC4gLIYcVkAYcVeoYTmcuKFMucgo7mpTjCObnc8iQZg3UueXWJHDip1wqcD+O3GgP7eja8IEvoXK5LjiFi30iE9ibxAT2bsfLTF3x2j1qwSxbMMMNhQuM31huLK6qYnGZQH3DtRZF79rASvNS3FIgKZ64ntM35K0bLtv7jVCX7o1UFVeWQl2WIuew7SdtyZm0y/56YtXKobF8RR0l7oJ98HF8b7c/ARUjbC19DQAA","cf49af8e289a863c38e35af1787bf5bf3c73e6fa7005bc7f0a0712254f895f55":"H4sIAAAAAAAAA+1WwW7jNhD9lQHRo5YrOs1ulnuJgV30kEVysAsEiIKCluiYCEUaJB0lNXzpl+gDeu6lhwLqn/QH9hcKilRsBtoAwQJ7ig9+5sxwZvQ0fPQWLYXkFtEtWogb/LtWHFFUbPI8z38KME/gSwAIQAKsAhQq4GkSMwtwEWCa+OIGm2SDJKlOQlyAOgAb8/EAZqzR0bZT43FSIfU1ifEoQJ40Mc7BeULFcw8/7H+OmelYb5MA7wPgpLfR1XhBPcYlJCNwmayir4hDswggAtwEeJNki5WqJJIlvizJfRZLbKpy+S78lkn4ULxQKENSOCf5MMqvQ/w6xC8eYpmMpktAJkl/3GQHRBmqmbnlFX5gtUQU+TG3tFAAS21qi/k9q9eSU9iC4aU2laUQd/jQDKzj3Hh30zQUGr6AXTT+5q8CCorV3GJ372Dn08bjNJb34KSFWH+FjAUOV0uIaoSqdDPe6uDbR9s1K/l4cHQNsXtuHq+xqlwu+2/+ch0wr3rwqAfPcvECXXiS58fpw3jh79WJZkwn0hfAklX6imNTt9+nDE8eDWXo8QQjilIpGx2qKincJL7FN4vEwxdlyHJzJ8qoRA1f9Aiw1lKUDxQUZ4ZbF4zOSQrEhkXJ1qwU7sGfZiHlsE1L64/60jAKV+TDBOd4gkl+nYFgVW86wccEkzwPVisUhatJfoRzTMiRN0ZJOBAJ/3dgPv/StWRVmNOunV1Mu1ZZ0rUrbV3NrOOma4n3dy05rruWNF17lNs++nzWBxem3zHtWjJ5j3NfrzBf//5Hace7dn4579oCKf1mYTi77dq+fIEKgzI0iFvkrFBWuEG8/YNuwQnnNe7s37+kgv/++DODUm+UMw8UPn3ODsjawh2TG07h537mM3DM3HBHIccnsAvK2TO13Wf4dRYV1XN1YJ/9Eqk6FN/IFZAVfIw6qk5hdjEFZQns+QLiQ8hxDaQBT5U6hfOZDyqUj5zCniblOYL55RwKZFgDunTc2QzOwpRLBf7HiR/toR2jLR/4EqqUm4pTuDokMoODSczg4Ha8LtQN1/5RK+bYglluKVxh/NZx63BdV4vrDPQdN0ZUvWsLa8OX4p4CyfHE95y/Je/8cLneL1h17d9IXXPlKOjlUpQcdv2krTiTbtVfT6xeU9AqgycfT/Ju9z8kslBLcg0AAA=="}}
      XlE6gux9T6viJOd4CQCXpPS1elK67/ekVr9hcuKrpRxxkT2mUfsX9vOVRE8bsPg7ojPvU6JEUYAdqKpqFeoPCA==
  - - SET
    - windrose:{forms}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157672414,"part":1,"body":{"made":[],"cleared":[]}}
      RJlZA8YByt79ifEViZoE6i4cl1CuAEHKYYH0ZrE/FSdTm2kP929PyzdEUtah1Bml6R7WI9JVm1/bTLTFK/70Cg==
  - - SET
    - windrose:{forms}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1799157672414,"part":7,"body":{"ledger":[{"kind":"apply","author":"root","reason":"second","plan":"Plan: some clients of web move.\n~ web A: 0 % of clients (by population) move, but some other networks do\n~ geo.networks[0].sites is [sin], was [iad]","origin":"vm:/tmp/windrose-release-N7NOst/old/gslb.yaml","content":"fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766","id":"5679ba1f2e","first":"fra/ns1","at":1799157681756,"parent":"a87b11b528","knew":["a87b11b528"],"forgot":0,"generation":2,"agreed":["fra/ns1"],"doneAt":1799157681928},{"kind":"apply","author":"root","reason":"first","plan":"Plan: the loss of iad or sin no longer survived; 70.4 % of the clients (by population) of web move; 100 % of the clients of web at fra move to another address there.\n+ listed.forms.example. is steered by web\n~ web A: 70.4 % of clients (by population) move\n~ web/fra A: 100 % of its clients move to another address\n! without iad: no healthy endpoint for web\n! without sin: no healthy endpoint for web\n+ note.forms.example. TXT 3600 \"with a mark, K\\195\\182ln\"\n+ little.example. NS 3600 ns1.little.example.\n+ little.example. SOA 3600 ns1.little.example. hostmaster.little.example. 1 3600 900 604800 30\n+ ns1.little.example. A 3600 127.0.0.1\n+ note.little.example. TXT 3600 \"little-endian, K\\195\\182ln\"\n+ big.example. NS 3600 ns1.big.example.\n+ big.example. SOA 3600 ns1.big.example. hostmaster.big.example. 1 3600 900 604800 30\n+ ns1.big.example. A 3600 127.0.0.1\n+ note.big.example. TXT 3600 \"big-endian, K\\195\\182ln\"\n+ windows.example. NS 3600 ns1.windows.example.\n+ windows.example. SOA 3600 ns1.windows.example. hostmaster.windows.example. 1 3600 900 604800 30\n+ ns1.windows.example. A 3600 127.0.0.1\n+ note.windows.example. TXT 3600 \"raw octets, K\\246ln \\128\"\nand 21 more","origin":"vm:/tmp/windrose-release-N7NOst/old/gslb.yaml","content":"cf49af8e289a863c38e35af1787bf5bf3c73e6fa7005bc7f0a0712254f895f55","id":"a87b11b528","first":"fra/ns1","at":1799157678886,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157679356}],"serving":"fe11e991f82a6273e0525d08094122802839bdb53a4c338a538ec413be2b0766","waiting":[]}}
      Sy7M/Zq0kX6Pu/vrSLrnNC89Fb3SJrmtUOL2Z1NOE6CUlAncq3V0R7F8w73DW3xRfU1lQ102pZdEZkdDkTNiBA==
  - - SET
    - windrose:{meter}:server:fra/ns1
    - |-
      {"format":1,"life":1799157617912,"beat":69,"start":1799157617912.601,"parts":{"overrides":4,"challenges":1,"pushes":4,"checks":1,"page":1,"detail":5},"more":{"revoked":1,"resolved":1,"listsa":1,"listsb":1,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"tokens":1,"readings":1,"incidents":3,"days":1,"renewals":1,"moves":2},"body":{"cut":false,"words":{"6e043d1fd2558bae":"hTU="},"passive":{"6e043d1fd2558bae":"QAA="},"counted":{"failed":[],"passed":[]},"early":{"e72c8e41fa929778158ab6a56f817257":44},"sampled":{"46f7dc8969dead65a8a0f40b293ed00c":[15,8],"e72c8e41fa929778158ab6a56f817257":[15,7]},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157670000,"revision":"10ee8e902d04","bareRevision":"48ce4dba882b","digest":"4a66eabd4d67","digestAt":1799157643859,"sources":"","lived":52536,"trusts":"_Bl5B YqwLX","queries":{"answered":0,"lost":0},"load":{},"uptime":53462,"steady":52536,"places":["fra"]}}
      p9GDoMts4/tdX99f5Nq1HPTprBQB3YA+hWYxXgJgD/T+US1pqes1uHOmwe61+EgUlM2PetvjvH7fTe7hj1m8BA==
  - - SET
    - windrose:{meter}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"made":[],"cleared":[]}}
      iU8OdnsuQZ/5ysQWRSDObJs3tcwhZqyox4UKh08QfVyXggjJ51EQrgtRSO6wy7ZsozMBo+nQqTHkwzNDT2IRBQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"list":"6e043d1fd2558bae","targets":[{"site":"fra","id":"1cc1fb604404e1477513f423de572cac","address":"192.0.2.51","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","quickSamples":"off","argv":["probe"],"env":[]}},{"site":"fra","id":"46f7dc8969dead65a8a0f40b293ed00c","address":"192.0.2.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","quickSamples":"off","argv":["probe"],"env":[]}},{"site":"iad","id":"4f03df95a6ab59b61d4b17355b1a0bc9","address":"198.51.100.90","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"pool":"uzvT4Z","site":"fra","id":"59e0dcba43f4640f86fd1c4aa36dfdd1","address":"127.0.0.1","family":"ipv4","check":{"type":"http with passive_when","name":"role","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"keepConnectionMs":600000,"whenUnreliable":"avoid","port":21316,"method":"GET","path":"/","headers":{},"expectStatus":[[204,204]],"bodyLimit":65536,"passiveWhen":{"status":[[200,200]],"body":"ok"}}},{"site":"iad","id":"8a28d7568a397dcda391409487241988","address":"198.51.100.60","family":"ipv4","check":{"type":"command","name":"quick","intervalMs":5000,"timeoutMs":4000,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","fastIntervalMs":1000,"argv":["third"],"env":[]}},{"site":"fra","id":"bc342fe4867157827c78b6f18b12c0da","address":"127.0.0.1","family":"ipv4","check":{"type":"http","name":"own","intervalMs":10000,"timeoutMs":3000,"rise":1,"fall":3,"jitter":0.1,"whenUnreliable":"avoid","port":21316,"method":"GET","path":"/","headers":{},"expectStatus":[[200,299]],"bodyLimit":65536}},{"site":"fra","id":"e72c8e41fa929778158ab6a56f817257","address":"192.0.2.60","family":"ipv4","check":{"type":"command","name":"quick","intervalMs":5000,"timeoutMs":4000,"rise":5,"fall":10,"jitter":0.1,"vantages":"all","whenUnreliable":"avoid","fastIntervalMs":1000,"argv":["third"],"env":[]}}]}}
      5zQTsS7QsftrPEtiEaKGYwDSHUrB0DDyHMSE9Nrfj0MRV2z1KORBWL5tgxKUuWtJzisom4HbHAidqvc5DjzyCQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"has":[[20823,5,252094585,252050]],"responses":[]}}
      HqDDLPmphSsi/X5hHk74Bzwh2tahr3kONwLL5CnqT2mSpuP1eEzsMXZMHoQ/Rpt/BmRZCl6OAkE+MwBt01OkAg==
  - - SET
    - windrose:{meter}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157617912,"part":5,"body":{"6e043d1fd2558bae":{"reasons":[["exit code 0",1,[0,4],false],["exit code 0",1,[1],false,false,false,51],["status 200, passive",0,[3],false,false,false,null,true],["status 200",1,[5],false],["exit code 0",1,[6],false,false,false,0]],"latency":[5.9,10,0,47,9.5,14,9.7],"loads":[]}}}
      +M+8WGogRJw9i3G+S1hnuRNLm5D/SunsYFAESkPQaeI2W4o2lUoqJSx7Dk8vSkVb1oY0ZSG6pl3LSHJ1ksgrAg==
  - - SET
    - windrose:{meter}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157617912,"part":2,"body":[{}]}
      tiIIO3SlQKlWRg/VCmuxr4LG/jyV0mwhLa27q8DAFP8jw43xKvhHikb3/BwJdz1ToOtAPowTZGRKIfAFY7LLBA==
  - - SET
    - windrose:{meter}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157617912,"part":3,"body":{"has":"AIU45Y5X","horizon":0,"open":[],"offered":[]}}
      SW7aE7KdaZEdGhS9NFj8hd+u4iPVt/T0pFomLpTSCLgKO4pKzpdkDXA5a28Tw7UWpyQHoYv1MWzkSjx7cP/4Aw==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      djn0IlmH7VNgoPdhzshLXIlAQ0goADzb+THJohcgPx+QR3p+YfiRvZ+cjXAKd6AZ6LWIfuFmT2BxnhbBEmFgCg==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      q/ECUtFp2dTILdN+fxfsGG0vIKFoLJcTdM5SVDiKOzVY2GxCr5/GBHXMtsYpYyISbz979hpKylJBOlrQslskDQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      5TtlKxvBw6Usr8bZCG9tPSiwnGHpXD9v/5qTTL0spCkagSDAY+e7qoIf9r+og88o2A4DU3heU6L5Lw5cfLTsBA==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      MZiqXX3a/TBR0+SEzfEISxTgteTlcIHUANADCPkz6s88dJJRiKpFwQa/wRHJpwAiqhMwK3ZnrrgCpp8X6RoOCQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      nmhmvuCXRP96tyTWtojCZiivvwaMcgxJCMoYV1ofdJ4LmOleqQOnvobU1zyDCJGXUH8vleWiqg6qt7GOLc5lCA==
  - - SET
    - windrose:{meter}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":[]}
      zi3k6R1K2xAymo07tR8G2K4Vkfg6DwwTkYtiguK4K6Wk3C+xVGAtG/1S1yRa+wGviYRN6URB6124cq96ZVOzAw==
  - - SET
    - windrose:{meter}:server:fra/ns1:moves
    - |-
      {"format":1,"life":1799157617912,"part":2,"body":{"pair/fra/192.0.2.50":{"serial":1,"from":0,"to":1,"at":25022.539041000004,"isRecovery":false,"backoffs":[],"lost":"0"},"sampled/fra ipv4":{"serial":1,"from":0,"to":1,"at":20001.527321,"isRecovery":false,"backoffs":[],"lost":""}}}
      RjjpJkGthmg9eyXn9o1v6WMfjTPJp7UJyb0DtrNdxcrzvQF9TJsBMI3GPARpE7HH7ppk6j0lnI+feaoBG4MwBQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157617912,"part":4,"body":{"made":[{"id":"cae0acc8c5","target":{"kind":"pool","service":"gone","site":"iad"},"action":"down","outage":["gone"],"reason":"move","author":"root","createdAt":1799157623273,"expiresAt":1799161223273},{"id":"cae0acc8c6","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"ci","createdAt":1799157625259,"expiresAt":1799244025259,"deploy":{"sick":[]}}],"cleared":[{"id":"cae0acc8c5","by":"root","at":1799157625229}],"ends":{"start":1799157617912.601,"at":{"cae0acc8c6":86407347}}}}
      d2yo5VI8KgMrDVxBKyLKANY1rg3fbDavLxPy9gJWOTf9UXuAtFXb15HK5sSxtFMXFE2jntf8FXgF46Vb+597Aw==
  - - SET
    - windrose:{meter}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      ak4ZEyXUGFzhUPtCA7cQAi5CmRL9QZhJpNph5scjznC1VRu4gk1OcUMCECkqoU5a/gxgenRGbLIYOlG3qLkPAw==
  - - SET
    - windrose:{meter}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157617912,"part":4,"body":{"lived":6414,"last":{"4f03df95a6ab59b61d4b17355b1a0bc9":["ok","",0,1799157625251,"fra/ns1"]}}}
      diyCgZSn0VUmMf5mrfeMLmU5AYXt0fco9Rf4Zdupm6syv4oIwK19KoR8CPicpLL4P7SLN+JXnNKdwghaxE3wAg==
  - - SET
    - windrose:{meter}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{}}
      7L1gFgxviKFqkRfWrgUtR9w4lq+z1vPuLdOZSTrdwnQ/H9dggOPjCxygDdcT4ZgFgok7lP8+R0l5+JoI9x3eBQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"outlines":[]}}
      Q4VXHebuw1deEXosk4VPmrYhkVYlhtZskBDxNvu3GQ8hTKdqb+8fhvKl2HG+baYiR6llSaEYGci6dwHUiqEdBQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:renewals
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"cae0acc8c6":{"count":1,"isLast":false}}}
      XsBUlSigKW5vj9dQy8mB4nmhLw09ZxKPQ1JlJead9hiatBBaCUoefX/LPYyroB3H1TCkRHuXpPBCfIxuuyGMCQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"made":[],"cleared":[]}}
      BHRWZqb9b08OOw1QFhWNB0hOts4IjKhzo6fVy2AcrCiFMfu/H/XdNWVd+FbmlnvY+ndUfc2JKeqnhY8OmQLDDQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"made":[],"cleared":[]}}
      +58BKOt6KFcKH+5yjCOrNKEdh0DuKgda/mdD6vsa11DQGWPh1fA9eDakyHGgremrHQExPZ+4vo7s0bfGuV/tDQ==
  - - SET
    - windrose:{meter}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157617912,"part":1,"body":{"digest":"151c31efd0b33b79","tokens":[{"id":"c41ad5d0d1b25751","name":"ci"}]}}
      0VJnUgc9c3COIae2bKovA6bl1X4JmJnzkUMUN4LwsWbx1cQQTbhfhK+qO8lIwPVODB5wQGexHUUHIZJMIB20Bg==
  - - SET
    - windrose:{shop}:server:fra/ns1
    - |-
      {"format":1,"life":1799157464423,"beat":72,"start":1799157464423.578,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":13,"listsb":6,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"revisions":4,"rollouts":15,"tokens":3,"readings":2,"incidents":1,"days":1,"traffic":2},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157510000,"revision":"ee901a1d8ae0","bareRevision":"8157fadd5511","digest":"10cb98ecd09e","digestAt":1799157489579,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":48083,"trusts":"vtGEd ex9jn LXstk","queries":{"answered":0.04345493867010806,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"shares":{"sites":{"fra":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"iad":{"isUp":true,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1},"sin":{"isUp":false,"mean":{"fixed":0,"own":0,"taken":0,"gone":0,"keeps":1,"takes":1},"reported":{"ageMs":0,"sent":0,"sentLong":0,"countedMs":0,"problem":"no load reported yet"},"most":320000,"keeps":1,"takes":1}},"sought":0},"uptime":50092,"steady":48083,"places":["fra","iad"]}}
      MPULhUFRur405ZypvCrkaX9OB/bykE5mgXwlKTSroQ7C4q03Yl7xb9pgh+GwnVaek7Zxix3cYj42Fpn8q+fwAA==
  - - SET
    - windrose:{shop}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157464423,"part":2,"body":{"made":[{"id":"a816356c1eb451ed","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1799157477475,"expiresAt":1799161077475}],"cleared":[],"ends":{"start":1799157464423.578,"at":{"a816356c1eb451ed":3613052}}}}
      CUXgTh4sozgRTatka+cXCC3/rdGyfpjn6TA3P7et0PI8vQ7wLE0zCnXxVWTqfe7AbIqoWVqW3QznYj1TtmhJCg==
  - - SET
    - windrose:{shop}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      71mswl2h+N22lmdnnoqP6C7EG0x8ZgvH1X9LpqjO6F7XXA7lhdmcZQCiP2jWZMybE1JLJp/40jcVm4D/7K/xBg==
  - - SET
    - windrose:{shop}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"has":[],"responses":[]}}
      Yw3XKKN7TqSrr9tZH1jyIjG8hBCn6KBI30v4QSBmDRUyIgPkFnplfVweqnzgdY4z/AjsrnIlLJNgmaDrqgF/Bw==
  - - SET
    - windrose:{shop}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      //vS5p1zBJKuWw7yE4rUPuJyKKLIu+qE8xNE7xhmtx1+rQRpvoRjnLrHCh7L+6G97Y+d2FUtl48jr0GdFdBtDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157464423,"part":2,"body":[{}]}
      dqsY/c8+fIoBJiy6wk5XJHKTQMqEQYDVYFZ1CAaYgReJZ35R6qR+Mb/gGO0/SfSt5u7I0kPKWcyO/iODnm9OAw==
  - - SET
    - windrose:{shop}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      urLVDcSru2GGDQ7TRgLxgYncHw5MB6kXzcwyP4ENbwSW5f6tyOpIEv9ak34Wv/iqwuBKWMAFXw4y0JpXoLR9Dg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157464423,"part":13,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1799157489345,"writtenAt":1799157489334,"server":"fra/ns1","author":"admin","forcedAt":1799157489345}]}
      658Eu3Snm78LDhWFXR1u2grS/G6BOaZmXE4LZy0xKhN3iXmTKr0RZTFsxEzrIavFDKoKiKbdVKKOKcke4rsDDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157464423,"part":6,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1799157468599],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1799157468598,"writtenAt":1799157468597,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1799157768597},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1799157476574,1799157476574],"at":1799157476574,"writtenAt":1799157476573,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1799157476603],"at":1799157476603,"writtenAt":1799157476603,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1799161076636}],"since":[1799157476617],"at":1799157476637,"writtenAt":1799157476636,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1799157476658],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","staleAt":1825077476657},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1799157476678,1799157476678],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1799157477439],"at":1799157477439,"writtenAt":1799157477439,"server":"fra/ns1","author":"root","expiresAt":1825077477439,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1799157477462],"at":1799157477462,"writtenAt":1799157477462,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.25":1799157477462,"192.0.2.28":1799157477167},"others":[0,0]}}]}
      97quuotkbK00qgoIpNJyENjOArWeg2Ma8W780v22AG0TuUR3H9LX3748HGNjUWn4DlgbdGTIHbtpcoAwRvwHCA==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":[]}
      I6eiclk5n3ll6bMvf/G6YTyp110BV3X6aNKIAgBYKuZSBYDFdSib5TkJ3vVvdQShUSxImXReWj2ncHkgCLFWDw==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":[]}
      sPU40+FZ/C3klu0IgFQ5Wsd1y0Hgp2jpr8rF40w1KriUUu3DP42TTQbGvtA3fYOTD9eTjMobdHaJ/xrAGA5ECg==
  - - SET
    - windrose:{shop}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":[]}
      IXSGzYj+uDLKmJzy3QQMmGRXC1MbVh0V1wiCeDDktJHGe1AgLeRwoSM61CHk1NpfKAm3ICwfXeJgv4MSDZVZBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":[]}
      MJjVAvpFqeiq2wm/Ztf1xQbMhYjInqNI5tZforE909lpdfCd7DlDMze9fGLrbFKmsQg1/3TUW/sfPqhgecCSAg==
  - - SET
    - windrose:{shop}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157464423,"part":7,"body":{"made":[{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777},{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799762291804,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799762291804,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799762291804,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}],"cleared":[{"id":"098bcfcf2f","by":"root","at":1799157489213}],"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1799157464423.578,"at":{"faa5155310":86425150,"alert-1ba389a2b35f-mjuohs00-1016364021670":604827381,"alert-91367d4550b6-mjuohs00-266720677997":604827381}}}}
      4XygQln8txu2i+xZp3TZk0W2Pf5qyGAyDEWJTroM4fPKco+HvgNGtNguwCBo/Tn2+SHoRFSFXUmBu50Xus1VAw==
  - - SET
    - windrose:{shop}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      eYK3bneDHDh1R8U4ozOLc35yW1xC+UTfT2ASMgWPcHXLXnWymJN5wF8MfWijeuz2Iw6njndZGiMlm9RccOS8DA==
  - - SET
    - windrose:{shop}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"lived":11,"last":{}}}
      6qNJD1pVswamCUVKIDfc15g/4nK3Iabp0HjQYj/eeI1IVxQuiyNObou1WMuNC4rdRUmHb/QGeFDwYbAxAEd2Bw==
  - - SET
    - windrose:{shop}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157464423,"part":2,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      mBXFvkfnFnTidDefTcnR9BuIphwkX1DrNU+08ikWjLZHaBWWAp8JxZaoTmJIGOpv55fFWCQ+Gg4Q6B0HkbeOCw==
  - - SET
    - windrose:{shop}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"outlines":[]}}
      XZK/BAvTZVEYLm8UFOh28Jp9LN9ZXb3N+e0MdRbiI6lONCw14GD1aFCdXChGpKw5bciDHCMeqF+/4p8WclMeCg==
  - - SET
    - windrose:{shop}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157464423,"part":1,"body":{"made":[],"cleared":[]}}
      Ol+SY9aQPVFqrMRjATPsvI0Je2pBQS9kt2O3QYRyUcXAijeQnLRhb88W+NIzFZIlkkUbVG8Hz3cVCLBzk/7bBw==
  - - SET
    - windrose:{shop}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1799157464423,"part":4,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      CXkNIeIMml8as9659AB4c2V9Rvkm+q2cGOgCHkAWinUJ0u1ikxMbraQOe+AWvyhsmQwt/pwtzShSFtaMPiu7Dw==
  - - SET
    - windrose:{shop}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157464423,"part":3,"body":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]}}
      /slhNzU6IeDwJuJJe8FNhlLrsFx9jH4jABPTrN8wiT90QS7WEpiFUOyQSYp5BJWey7TIEfUa81dXaN03MPYVBQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1799157464423,"part":15,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 186b6d965a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ab12c56950","first":"fra/ns1","at":1799157476006,"parent":"dac8e2faee","knew":["dac8e2faee","186b6d965a","541c89a94f"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157476285},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"dac8e2faee","first":"fra/ns1","at":1799157475059,"parent":"186b6d965a","knew":["186b6d965a","541c89a94f"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157475466},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"186b6d965a","first":"fra/ns1","at":1799157473179,"parent":"541c89a94f","knew":["541c89a94f"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157473632},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 73.5 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 73.5 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"541c89a94f","first":"fra/ns1","at":1799157469852,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157471091}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      yIfvUvHO5mtBejEl+ubi1OmxGiEqGbq6r64QHxybxn2Gaik7LE0TBBVZCY2tsati15ozdtD3Jpv2Im/VRsS5AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157464423,"part":3,"body":{"digest":"52538322a51d7c3f","tokens":[{"id":"39847dac91da105d","name":"admin"},{"id":"2190ed00c76360f9","name":"asg"},{"id":"0f34717714659584","name":"pager"},{"id":"1c92a042cd8b3580","name":"expiring","endsAt":2114517460000},{"id":"75e19811ccb0ea91","name":"expired","endsAt":1799157461000},{"id":"2e15abb8e2bf1f86","name":"retired"}]}}
      kTltQQ/z3TPjobs4nSzJ1J/LH5NFJpgAWPGpLmNtrQcmuA8nmqzJniiOhVcBPTHWyLc58W0S4lrzjfoVzPL/AQ==
  - - SET
    - windrose:{shop}:server:fra/ns1:traffic
    - |-
      {"format":1,"life":1799157464423,"part":2,"body":{"at":1799157510603,"firstAt":1799157466517,"spans":{"hour":{"series":[[1799157420000,{"queries":[["",1]],"sites":[["fra",1]]}],[1799157480000,{"queries":[["",1]]}]],"since":1799157300000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1799156700000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1799154000000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1799154000000,{"queries":[["",2]],"sites":[["fra",1]]}]],"since":1799150400000,"lists":{"queries":[["",2]],"services":[["cdn",1]],"zones":[["counted.example.",1],["shop.example.",1]],"types":[["A",2]],"rcodes":[["NOERROR",2]],"names":[["cdn.shop.example.",1],["ns1.counted.example.",1]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[{"service":"cdn","map":"none","classes":[[0,0.99]]}]}}
      QX3Da1AxJFcFB6Dv2XmV7yCY1NLVDtuT+VZdllpwMc+NNzgB76jz4S2/3liOmeZ3vDUlaZMOMMDWM5LQztCxAw==
  - - SET
    - windrose:{shop}:server:iad/ns2
    - |-
      {"format":1,"life":1799157464704,"beat":65,"start":1799157464704.986,"parts":{"overrides":7,"challenges":2,"pushes":1,"checks":1,"page":1,"detail":1},"more":{"revoked":3,"resolved":1,"listsa":6,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":2,"revisions":5,"rollouts":16,"tokens":3,"readings":3,"incidents":1,"days":1,"traffic":1},"body":{"cut":false,"words":{"e3b0c44298fc1c14":""},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157510000,"revision":"ee901a1d8ae0","bareRevision":"8157fadd5511","digest":"10cb98ecd09e","digestAt":1799157489594,"sources":"123sch4,,,,,b8ef92,,,,,,,,,,","lived":48090,"trusts":"vtGEd ex9jn LXstk","queries":{"answered":0.043443468132079374,"lost":0},"load":{"fra":{"fixed":0,"own":0,"taken":0,"gone":0},"iad":{"fixed":0,"own":0,"taken":0,"gone":0},"sin":{"fixed":0,"own":0,"taken":0,"gone":0}},"uptime":49879,"steady":48090,"places":["fra","iad"]}}
      TPoQpqAU2c3UK0Ije1txjQPIOs9FUKmKZnQaO5N6FU82sB7ouXf6SbGLq1eeLGlT04mFOCFhVXiTFDHlGckjDA==
  - - SET
    - windrose:{shop}:server:iad/ns2:challenges
    - |-
      {"format":1,"life":1799157464704,"part":2,"body":{"made":[{"id":"a816356c1eb451ed","name":"_acme-challenge.www.shop.example.","value":"updated","author":"update:acme","createdAt":1799157477475,"expiresAt":1799161077475}],"cleared":[],"ends":{"start":1799157464704.986,"at":{"a816356c1eb451ed":3612983}}}}
      i3eWhhIW3y/wn6GFEqVAhKFF4CtGAb4bIXlaq0f8UOqr/bwsRXhtUgzWwVTEwOpVsowPkvrg40fc8E4CZjZlDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:checks
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"list":"e3b0c44298fc1c14","targets":[]}}
      VZedPfr2v2gWxm6RWgl1+0HCQATJNN6agC/l3mcAi3eiz6txjK8yuQTJvFy7k9sqVHHc4sxeneIrjY3m9MYSAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:days
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"has":[],"responses":[]}}
      DEAV7dsjmdy9wjoSqU3ZQzycrQbsGjLtEQJFKLEtwdLxWBxqvgUDDnpwdKW8l7ZJjXku2k1PitJpac9F48fuCA==
  - - SET
    - windrose:{shop}:server:iad/ns2:detail
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"e3b0c44298fc1c14":{"reasons":[],"latency":[],"loads":[]}}}
      1HLXJUj+RDjag3EOjFQUc1xOdXbdHHhnYfiSzb7pEj+JEyX5uBh9IaYlJytC1hutGPtKb9CWi/Cx7fJ6jk6WAQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:firing
    - |-
      {"format":1,"life":1799157464704,"part":2,"body":[{}]}
      ixDne3wvIw9moQPh1mYWCe32zF9daYgjDhA8z7xWf0Uy0mBU8wQSLIlHCSUBxhAUzdud2OjRwLuSLPYw7adjCA==
  - - SET
    - windrose:{shop}:server:iad/ns2:incidents
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"has":"","horizon":0,"open":[],"offered":[]}}
      cTLSWmVS6i6X9uKzRZlp/Csay92tXe58NvCUJQnyU3iDvJOUPl+6S1DTrVuAu/d/a64kqtpgvLOwL3tzNIOFAA==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsa
    - |-
      {"format":1,"life":1799157464704,"part":6,"body":[{"service":"web","site":"iad","source":"endpoint:198.51.100.28","endpoints":[{"address":"198.51.100.28"}],"since":[1799157477089],"at":1799157477089,"writtenAt":1799157477088,"server":"fra/ns1","author":"root","expiresAt":1799157487088,"isLeasedOnly":true,"hasLapsed":true},{"service":"web","site":"fra","source":"gone","endpoints":[],"at":1799157489345,"writtenAt":1799157489334,"server":"fra/ns1","author":"admin","forcedAt":1799157489345}]}
      WWG7iZP0TcCZPzikOH0nMw5ZrCN6yOwrj14GiBxrbR4eATNdOHpYefqvXwxGROMwa19H0nvEqHdmv5FAexlYCg==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsb
    - |-
      {"format":1,"life":1799157464704,"part":4,"body":[{"service":"web","site":"iad","source":"srv:consul","endpoints":[{"address":"198.51.100.33","weight":5}],"since":[1799157468599],"standby":[{"address":"198.51.100.34","weight":5,"standby":true}],"isInitial":true,"at":1799157468598,"writtenAt":1799157468597,"server":"iad/ns2","author":"_web._tcp.cdn.example.","staleAt":1799157768597},{"service":"web","site":"fra","source":"file:plain","endpoints":[{"address":"192.0.2.31","weight":4}],"since":[1799157468673],"isInitial":true,"at":1799157468673,"writtenAt":1799157468673,"server":"iad/ns2","author":"scratch/plain.txt of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/plain.txt","at":1799157462232},"staleAt":1799157768673},{"service":"web","site":"fra","source":"file:sd","endpoints":[{"address":"192.0.2.32"}],"since":[1799157468704],"isInitial":true,"at":1799157468704,"writtenAt":1799157468704,"server":"iad/ns2","author":"scratch/targets.json job=web of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.json job=web","at":1799157462232},"staleAt":1799157768704},{"service":"web","site":"fra","source":"file:yaml","endpoints":[{"address":"192.0.2.34"}],"since":[1799157468716],"isInitial":true,"at":1799157468716,"writtenAt":1799157468716,"server":"iad/ns2","author":"scratch/targets.yaml of 2027-01-05T13:57:42.232Z","content":{"file":"scratch/targets.yaml","at":1799157462232},"staleAt":1799157768716},{"service":"web","site":"fra","source":"asg","endpoints":[{"address":"192.0.2.21"},{"address":"192.0.2.22","weight":7}],"since":[1799157476574,1799157476574],"at":1799157476574,"writtenAt":1799157476573,"server":"fra/ns1","author":"asg"},{"service":"web","site":"fra","source":"gone","endpoints":[{"address":"192.0.2.29"}],"since":[1799157476603],"at":1799157476603,"writtenAt":1799157476603,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"shrunk","endpoints":[{"address":"198.51.100.26","heldUntil":1799161076636}],"since":[1799157476617],"at":1799157476637,"writtenAt":1799157476636,"server":"fra/ns1","author":"admin"},{"service":"cart.apps.shop.example","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.23"}],"since":[1799157476658],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157476658,"writtenAt":1799157476657,"server":"fra/ns1","author":"admin","staleAt":1825077476657},{"service":"web","site":"fra","source":"pods","endpoints":[{"address":"192.0.2.35"},{"address":"192.0.2.36","ready":false}],"since":[1799157476678,1799157476678],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin","isWhole":true},{"service":"*","site":"fra","source":"pods","endpoints":[],"at":1799157476678,"writtenAt":1799157476678,"server":"fra/ns1","author":"admin"},{"service":"web","site":"iad","source":"endpoint:198.51.100.24","endpoints":[{"address":"198.51.100.24","weight":2}],"since":[1799157477439],"at":1799157477439,"writtenAt":1799157477439,"server":"fra/ns1","author":"root","expiresAt":1825077477439,"isLeasedOnly":true},{"service":"web","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.25","ttl":60,"names":["www.shop.example"]}],"since":[1799157477462],"at":1799157477462,"writtenAt":1799157477462,"server":"fra/ns1","author":"update:fra","forcedAt":1799157477167,"edits":{"at":{"192.0.2.25":1799157477462,"192.0.2.28":1799157477167},"others":[0,0]}}]}
      fRdcUttvHCROsYFf+liHXGzao/pV6/plKcn9zTBSNWOX7rs5DnNFdQa8oUHpBg8+FsgZpnIKCN8+cAa6QzDoBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsc
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":[]}
      VuSt7x3BR6K7LNRFzJUzTJiQVebrcCLqfHPivkgm7zwKiKJdHP6yqDZeJeWB2niECtNEwOJU9K578rPK3NbaAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsd
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":[]}
      9s7lHTtadXBURVRJsQKMWfivT4IBJ6QDbUCCqB7mejHsHTg+lShgKSApvhwDtF9f2rhNM6L6IKjh8VfqBNzbCQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:listse
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":[]}
      FRbu9UH0O9d0ox25JnscauCe2Kv95RVLabX1uhfS6mi4kcPEeOzHeEEb3lUY7Tg5GsgidQqbfnwRuAJExCjFAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:listsf
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":[]}
      YvN59YvL0zuaf0FdQiO6qcyEiNUPs6ZsbvYjqIgt9flQIKku7LCUVdFc6VYL+HuRgr53qeQG2H4g/RWIlhioDg==
  - - SET
    - windrose:{shop}:server:iad/ns2:overrides
    - |-
      {"format":1,"life":1799157464704,"part":7,"body":{"made":[{"id":"098bcfcf2f","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"cleared","author":"admin","createdAt":1799157488777,"expiresAt":1799161088777},{"id":"faa5155310","target":{"kind":"site","site":"sin"},"action":"drain","drill":true,"reason":"running","author":"admin","createdAt":1799157489573,"expiresAt":1799243889573},{"id":"alert-1ba389a2b35f-mjuohs00-1016364021670","target":{"kind":"endpoint","service":"web","site":"sin","endpoint":"203.0.113.10"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"1ba389a2b35f","start":1767225600000,"joined":1,"until":1799762291804,"name":"Disk"}],"resolved":[]},"reason":"alert Disk: disk full","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804},{"id":"alert-91367d4550b6-mjuohs00-266720677997","target":{"kind":"pool","service":"near","site":"sin"},"action":"drain","alerts":{"version":1,"replaces":[],"firing":[{"key":"91367d4550b6","start":1767225600000,"joined":1,"until":1799762291804,"name":"Errors"},{"key":"de84b42eea2b","start":1767225600000,"joined":1,"until":1799762291804,"name":"Slow"}],"resolved":[]},"reason":"alert Errors (and 1 more)","author":"pager","createdAt":1799157491804,"expiresAt":1799762291804}],"cleared":[{"id":"098bcfcf2f","by":"root","at":1799157489213}],"partial":[{"id":"ea15591d1c","target":{"kind":"pool","service":"near","site":"fra"},"action":"drain","percent":25,"reason":"quarter","author":"alice","createdAt":1799157490270},{"id":"7b7db2f03c","target":{"kind":"site","site":"iad"},"action":"drain","percent":10,"reason":"tenth","author":"alice","createdAt":1799157491583,"startsAt":7195046400000,"expiresAt":7195060800000}],"ends":{"start":1799157464704.986,"at":{"faa5155310":86425073,"alert-1ba389a2b35f-mjuohs00-1016364021670":604827248,"alert-91367d4550b6-mjuohs00-266720677997":604827248}}}}
      yOQb8+/QDPcwCvsUc03jMm9/sWkO7L6MCDrI5zivyWBmnyi7RqmV5SStq+cAneq+mSQ78NhCzANfmnUIvzb1Aw==
  - - SET
    - windrose:{shop}:server:iad/ns2:page
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      /6vTcnWUiSlh428LnjNAQIZLMdzw5kL0iKO+BOF7cyaW3r5wCKQCU20yu2j9XrJAFQM6XBVW1je5mXXptE4uBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:pushes
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"lived":15,"last":{}}}
      2QhKYpstBsqKtUKyFRzK3Wnd2G2Vx1soGG0XKRyNE9gFaLX9O+YwkkA+xVcU3Nu/vuEYHLsjtpQwmDqrC3RNDA==
  - - SET
    - windrose:{shop}:server:iad/ns2:readings
    - |-
      {"format":1,"life":1799157464704,"part":3,"body":{"web/iad/srv:consul":{"digest":"rCQx1bLMa8rGl_4B","whole":{"digest":"-kslH5259WgzwV9e"}},"web/fra/file:plain":{"digest":"1idxrln7mvmZxx3q"},"web/fra/file:sd":{"digest":"qMSw62wC04yGVve1"},"web/fra/file:yaml":{"digest":"kmiUb_7SvRFfqf-p"}}}
      +dmc/U4MKH+kJIl+5YDVtB1GIWN1ibnxnkv4JTOqjNhTGk78GoL6vvevmnYE4GrsCkUAHQpsmQ4w2WuUv4mzBw==
  - - SET
    - windrose:{shop}:server:iad/ns2:receivers
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"outlines":[]}}
      bw8zOy3XDqRAwhfvdIcCEg/eDPrD+/qnqg9Ys1706v/8OUj8UEXnp3ICDhtu4iUrQu4CZj58a+scYnN1kzS/Dw==
  - - SET
    - windrose:{shop}:server:iad/ns2:resolved
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"made":[],"cleared":[]}}
      dhVTOS6QlkzrysgWRNNv0cfvFNAwpAsHc9al1i/WUzsPySKSib5th4u4DjcPcLRKxxXOMPAZmXNupYpRYW0hDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:revisions
    - |-
      {"format":1,"life":1799157464704,"part":5,"body":{"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLSE6CNjx1gV30UrSHpECByDBocmxxQ5ECSUvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7YxFiMTB6b8ziXU/Jt3yAT76enpD6ia2v0Gj399BBcraHxMrYwJA1RQNVDdt1ANcFtGQv35SKDaEfIjVItfeMlLXtWOFczJFiNPXxMTzJqYUMOA69o5HMChDLVrfT8vsoJFDL1RGPletpYJFk3CKGoHsAlSwAFysWEv4NPnApTspDJpL+CupB8cCWmkvkL+/fgeMhp3hXz8/W3kXFUuZMB1/gfovDVqL0BaOy6kZAVUcX7rbZyQY/nzPQA63XnjUhTwXD0seMkXvCqXZ0D0uzAnnH+dlWO91DkBUQWZVHOTl0nikdMpgv4vNMmwxRT5l+hdAVau0UZCffFrQbzgeB2DmvB+FHp7xk+qXzP7ld9XvCpLIlecSGXJXdzl2DH0AlYDrvkqqY4r7Th+lW1nkao5x8+9el6Ut+St6pZXZQEXT1UWjyxFQefO0DPGVMydKaauECfy00n8O6ovU7isOq++TnxXLue6ZNddZpPW/n+m+3OmU5wNDq8stZHG+h7Du76a475WfEzyUBZwuq+WBbTGrRqUNjV7AQs4vkH2gXhRCqXdd7M6gLRGRgGot3jdvIkdTZXRx/OcmRAUJKDyQUcBlzNoOpuN707QkfkJnd8RdFyPCTG3fRiG7ONiMgJdi6wuXYqRmdJudlXeuBrdfZpUk+TYdlam0a01+5nLros1E9TzebtULQp4HoZhOrm7Tst0cWo/wAFSNFtBavEX3JObEubHYsw47aeK0+DDy2UXy5vF3fJ8As7RKPEYbizBZ0Y0Pmdhfugcdz4hPP3zBDVLjQkaAvYmGu9qlrMOxungI85D2zhld5qkuRrny9pt0ZOeWia5ljGz36LfIGquYl8A5zcJY+Jtq9fLArSJSTqFArYBZVopE5TN/tjuZJAu4SQ2STPlmrsed6E3PaWoRgnfwmDoUa/WewHPuSVG6nzgl+9uUdZgPms1mz8bnz7XrIDBpIYmxYI+Gi9tAdbHNCVnx+O/ADsLSXAHAAA=","e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8":"H4sIAAAAAAAAA61VTW/jNhD9KwOip0LLiE6CNjx1gV30UrSHpECByDBocmxzQ5ECSVvrNfzfi6Ekf6QJuof1QZaox5l5bx5HB7ayDhOTB6bD1mc0/FvwyCT76enpDxCbxv8Gj399BJ8EbELKrUoZIwgQGxD3LYgebutEqD8fCdR4Qn4EMfuF17zmovGsYl61mHj+mplkzqaMBnpcNt5jDx5VbHwbdtMiq1jCuLMaE9+r1jHJks2YZOMBVlFJOEApNu4lfPpcgVad0jbvJdzV9IMjIa0yV8i/H99DJuuvkI+/v42cqiqF9Lgs/wBdcFbvJSjnhoWcnQSRprfBpRE5lD/dA6A3XbA+JwnP4mHGaz7jop6fASls45Rw+nVODfVS5yQkHVXWm5uyTBIPnE4RzH+hWcU15sS/pOArcGqJLhHqS1hK4gXH6xjUhPej0NszflT9mtmv/F5wUddErjqRKpL7tC2xU9xJWPS45IusO66N5/hVtZ1DquYcv/TqeVbfkrfELRd1BRdPoohHlqKgU2foGVOups5UY1eIE/npJP4d1VcoXFZdVl8nvqvnU12q6y6zKef+P9P9OdMpzgr7V5ZaKevCDuO7vprivlZ8SPJQV3C6F/MKWusXG1Qub/YSZnB8g+wD8aIU2vjvZnUA5axKEtCs8bp5IzuaKoOPpzkzIihIRB2iSRIuZ9B4NjehO0EH5id0eUfQYT1lxNL2vu+Lj6vRCHStirp0qQZm2vjJVWXjYnD3aVKNkmPbOZUHtzbsZ666LjVMUs+n7Uq3KOG57/vx5G47o/LFqf0AB8jJriWpxV9wT27KWB6rIeO4nyrOfYgvl12sb2Z38/MJOEejxEO4oYRQGNH4nIT5oXPch4zw9M8TNCyhDt5AxJ1NNviGlbS99SaGhNPUtl67rSFtrub5vPFrDCSoUVktVSr01xhWiIbrtKuA85uMKfO2Nct5BcamrLxGCeuIKi+0jdoVg6y3KiqfcVSbtBlzTW1P27izO0ohBg3fwmDcoVks9xKeS0+sMuXEz9/dop3FctgaNn03Pn1uWAW9zRsaFTP6ary0FbiQ8picHY//AmEn3uBxBwAA"}}
      aC+iFpUGX1EU/AZlPoUDU7GrG2tlRUzHEWiTA3+Pa0oAGh67WdCk3sPD9kEKKTXwS3KUDwyO48lwNuKMR2Y+DQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:revoked
    - |-
      {"format":1,"life":1799157464704,"part":3,"body":{"made":[{"id":"3ad1ea4b523e378c","sha256":"d22538f9977d20626bea39e687abfddaa89c58658ce326f5161e68b7e30ab8b4","createdAt":1799157493832},{"id":"8fb18085bf826820","sha256":"0aa8896cf6f6362bcd44dc9cc00bd1613c15855e0493adff1c95883819795958","createdAt":1799157495285}],"cleared":[]}}
      79df5DHA5WYPr2IdlB5FEJuZ1Vhe417LO7dHGEmwjLQKJ/pC2bGPNlZ0ATD33v/GGBTzfPprDYc8r9TVV3sfDw==
  - - SET
    - windrose:{shop}:server:iad/ns2:rollouts
    - |-
      {"format":1,"life":1799157464704,"part":16,"body":{"ledger":[{"author":"root","reason":"back","kind":"rollback","plan":"Back to the revision of rollout 186b6d965a.\nPlan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"third revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"ab12c56950","first":"fra/ns1","at":1799157476006,"parent":"dac8e2faee","knew":["dac8e2faee","186b6d965a","541c89a94f"],"forgot":0,"generation":4,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157476285},{"kind":"apply","author":"root","reason":"third","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"second revision\" -> 3600 \"third revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"a79964be80b407bce2e822658a4e20bb7c9261d2deb0659bfec8041c78fea17a","id":"dac8e2faee","first":"fra/ns1","at":1799157475059,"parent":"186b6d965a","knew":["186b6d965a","541c89a94f"],"forgot":0,"generation":3,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157475466},{"kind":"apply","author":"root","reason":"second","plan":"Plan: no clients move between sites.\n~ note.shop.example. TXT 3600 \"first revision\" -> 3600 \"second revision\"\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","id":"186b6d965a","first":"fra/ns1","at":1799157473179,"parent":"541c89a94f","knew":["541c89a94f"],"forgot":0,"generation":2,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157473632},{"kind":"apply","author":"root","reason":"first","plan":"Plan: 1 name removed (old.shop.example.); 73.5 % of the clients (by population) of near move; 100 % of the clients of near at fra move to another address there.\n- old.shop.example. is no longer steered (was near)\n~ moved.shop.example. is steered by web, was near\n+ new.shop.example. is steered by near\n~ near, then web A: 73.5 % of clients (by population) move\n~ near/fra A: 100 % of its clients move to another address\n~ near/iad A: 100 % of its clients move to another address\n~ near/sin A: 100 % of its clients move to another address\n~ note.shop.example. TXT 3600 \"own file\" -> 3600 \"first revision\"\n+ guarantees added\n~ file names.txt changed\n~ file shop.zone changed","origin":"vm:/tmp/windrose-release-N7NOst/next/windrose.yaml","content":"014eaa71a2e614f701a54d979dc6e1fd875cb8067a8ed1f0eeb198f764206367","id":"541c89a94f","first":"fra/ns1","at":1799157469852,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1","iad/ns2"],"doneAt":1799157471091}],"serving":"e2b77ed853cbb2b78a138406deb6f3695d13962a31407168bdd422a117ceb9e8","waiting":[]}}
      AxV/zVVvIvFvZm/BAoBO/sFqt91FBswls3r8QRwszK7YogC+o8gyWB8kcboxLstP4/Pjf/m7+9LWEOsgiUOSBQ==
  - - SET
    - windrose:{shop}:server:iad/ns2:tokens
    - |-
      {"format":1,"life":1799157464704,"part":3,"body":{"digest":"52538322a51d7c3f","tokens":[{"id":"39847dac91da105d","name":"admin"},{"id":"2190ed00c76360f9","name":"asg"},{"id":"0f34717714659584","name":"pager"},{"id":"1c92a042cd8b3580","name":"expiring","endsAt":2114517460000},{"id":"75e19811ccb0ea91","name":"expired","endsAt":1799157461000},{"id":"2e15abb8e2bf1f86","name":"retired"}]}}
      6eqRAfXQNf5C1Dcltr5Tw9wevF4II6qCevblEz7Q1pqbRy6G1AR4kTcwWiu9Qt6hoJUU5VKHAVNowod0foYSAw==
  - - SET
    - windrose:{shop}:server:iad/ns2:traffic
    - |-
      {"format":1,"life":1799157464704,"part":1,"body":{"at":1799157510695,"firstAt":1799157495670,"spans":{"hour":{"series":[[1799157480000,{"queries":[["",2]]}]],"since":1799157300000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"day":{"series":[[1799156700000,{"queries":[["",2]]}]],"since":1799154000000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}},"week":{"series":[[1799154000000,{"queries":[["",2]]}]],"since":1799150400000,"lists":{"queries":[["",2]],"zones":[["counted.example.",2]],"types":[["A",1],["TXT",1]],"rcodes":[["NOERROR",2]],"names":[["ns1.counted.example.",2]],"countries":[["",2]],"resolversWithoutSubnet":[["127.0.0.1",2]]}}},"classes":[]}}
      GBY/xUsSxp4T9pCHb0JjoxnFURLGqDWlos/AYsV2qnQIRnZawh9+XIAT3MXmAT/cfq+0CaljS8a+pT0XAlGNBA==
  - - SET
    - windrose:{watch}:server:fra/ns1
    - |-
      {"format":1,"life":1799157541529,"beat":99,"start":1799157541529.33,"parts":{"overrides":6,"challenges":1,"pushes":6,"checks":2,"page":1,"detail":8,"told":2},"more":{"revoked":1,"resolved":1,"listsa":8,"listsb":4,"listsc":1,"listsd":1,"listse":1,"listsf":1,"receivers":1,"firing":4,"revisions":2,"rollouts":7,"tokens":1,"readings":1,"wantsa":3,"wantsb":1,"wantsc":1,"wantsd":1,"wantse":1,"wantsf":1,"votesa":5,"votesb":1,"votesc":1,"votesd":1,"votese":1,"votesf":1,"incidents":4,"days":2,"moves":1},"body":{"cut":false,"words":{"8671037c27659eb8":"BVE="},"counted":{"failed":[],"passed":[]},"sampled":{"f8f86a404cbb91afe186ca57fda12484":[19,10]},"version":"0.7.0","commit":"7a15fd1dee92","time":1799157610000,"revision":"b7de10d6b770","bareRevision":"11353d6df940","digest":"3095fa77ef0c","digestAt":1799157573669,"sources":"14st9k,,,,,1lnyxkf,1cbrvwp,xua2ml,,i4sezv,,,,,,","lived":70076,"trusts":"NvEg- yHct_","queries":{"answered":0,"lost":0},"load":{},"uptime":71750,"steady":70076,"places":["fra"]}}
      hjx/GdhF/W3hmY2OR18k5oSw75DVg2+E0k2hQONgMUCC6P0fmOlMq67z+sjFK4m0p8CY7PDAboWM4awbJvOjBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:challenges
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"made":[],"cleared":[]}}
      vj0438ggTd7xHOGrX28U03ZLlGeBihpFFDshVmiH8QkG9WqCGcISV1ALrRfqvNg1gnDK4pUfb7LijsvCIueVAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:checks
    - |-
      {"format":1,"life":1799157541529,"part":2,"body":{"list":"8671037c27659eb8","targets":[{"site":"fra","id":"240a17de79f3e867c3248875a50f014e","address":"192.0.2.40","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","owner":"pay","id":"319bcebe60a6660a63a45a8a9498d614","address":"198.51.100.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"fra","id":"34ba3bd678f7285c843a054e670d96c3","address":"192.0.2.70","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"sin","id":"3e3eb96ff777e3567907a83c84323c30","address":"203.0.113.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"fra","owner":"pay","id":"651f4c43195d3782dfad0be0f4faebf3","address":"192.0.2.30","family":"ipv4","check":{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}},{"site":"iad","id":"863cbb4eb227bf57f36eb617eaf9f689","address":"198.51.100.60","family":"ipv4","check":{"type":"push","name":"heartbeat","intervalMs":0,"timeoutMs":0,"rise":1,"fall":1,"jitter":0,"ttlMs":86400000}},{"site":"iad","id":"939651faef918fa461f9934d91ca6477","address":"198.51.100.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}},{"site":"fra","id":"f8f86a404cbb91afe186ca57fda12484","address":"192.0.2.50","family":"ipv4","check":{"type":"command","name":"share","intervalMs":2000,"timeoutMs":1900,"rise":5,"fall":10,"jitter":0.1,"whenUnreliable":"avoid","argv":["probe","share"],"env":[]}}]}}
      sJXrW/OSnF6HK8TLG60gh7JD7EGa7NDANDRH17AqyV1cHkpxDtfQPz3DGB347aZz6RlbEpF+6TDminlJB40iDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:days
    - |-
      {"format":1,"life":1799157541529,"part":2,"body":{"has":[[20823,8,402754486,402720]],"responses":[]}}
      TkkCeNTfm6FCc7m5eOWoiTSRMZ4A0ISRd+T3yW4Lgii6INhcBnRUwfJcIUEjpRew5cWtOboTa39pxAEPXOV2DQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:detail
    - |-
      {"format":1,"life":1799157541529,"part":8,"body":{"8671037c27659eb8":{"reasons":[["exit code 0",1,[0,1,4,6],false],["exit code 0",1,[7],false,false,false,51]],"latency":[3.9,5.4,0,0,6.2,0,3.8,6.4],"loads":[]}}}
      nez9WwOkA/Ysq6MNmvEwKXLgLJ7DutLeC8KDSGWGM1H77otAL+SO1h+A9fKR6s8rlbwMDvEAsEzEy9TQOS65BA==
  - - SET
    - windrose:{watch}:server:fra/ns1:firing
    - |-
      {"format":1,"life":1799157541529,"part":4,"body":["299be5aa/answers_failing:","f3c0b84e/sin",{}]}
      /ehdx3ntHomvTY8CWdIIqw0II7rA7XIncJvDI5x1OZrC5TIlSGdzLcKG/M+z2tCN95rlkRfoCUdYGGHcf3APAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:incidents
    - |-
      {"format":1,"life":1799157541529,"part":4,"body":{"has":"GZcyTX2Qn88g_NoG","horizon":0,"open":["sin-20270105T135933Z","fra-20270105T135933Z"],"offered":[]}}
      3u1rI+rFc8uN4GWq3uMJC8rhdO+KOebQtREEqJVvIyO4JHcdV4fPSoiKqas9P8Gd+ayWtNqLrFwE1hPM125ACg==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsa
    - |-
      {"format":1,"life":1799157541529,"part":8,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.99"}],"since":[1799157573687],"at":1799157573687,"writtenAt":1799157573687,"server":"fra/ns1","author":"sre","forcedAt":1799157573687}]}
      jUhdO/d0IO38PHRsd0ASXp5poffc5dDNxUBUJmjbsNowpZ2g7/naaUn1C3B2ZQwfkj75vKYU9ZU7FHr13WzcBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsb
    - |-
      {"format":1,"life":1799157541529,"part":4,"body":[{"service":"tax","site":"iad","source":"asg","endpoints":[{"address":"198.51.100.40"}],"since":[1799157544235],"at":1799157544235,"writtenAt":1799157544210,"server":"fra/ns1","author":"sre","forcedAt":1799157544235},{"service":"pay","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.31"}],"since":[1799157548051],"at":1799157548051,"writtenAt":1799157548047,"server":"fra/ns1","author":"pay-ci (team pay)","isWhole":true},{"service":"*:pay","site":"iad","source":"cluster","endpoints":[],"at":1799157548051,"writtenAt":1799157548047,"server":"fra/ns1","author":"pay-ci (team pay)","staleAt":1799157549047},{"service":"news","site":"iad","source":"cluster","endpoints":[{"address":"198.51.100.81"}],"since":[1799157548103],"at":1799157548103,"writtenAt":1799157548103,"server":"fra/ns1","author":"sre","isWhole":true},{"service":"*","site":"iad","source":"cluster","endpoints":[],"at":1799157548103,"writtenAt":1799157548103,"server":"fra/ns1","author":"sre","staleAt":1825077548103},{"service":"mail","site":"fra","source":"update:fra","endpoints":[{"address":"192.0.2.62","ttl":60,"names":["mail.watch.example"]}],"since":[1799157548296],"at":1799157548296,"writtenAt":1799157548296,"server":"fra/ns1","author":"update:fra","edits":{"at":{"192.0.2.61":1799157548296,"192.0.2.62":1799157548296},"others":[0,0],"replaced":["192.0.2.61"]}},{"service":"app","site":"fra","source":"endpoint:192.0.2.71","endpoints":[{"address":"192.0.2.71"}],"since":[1799157549266],"at":1799157549266,"writtenAt":1799157549266,"server":"fra/ns1","author":"root"}]}
      tl7Ghi87TB7UWZ86LY8v5mPtrEei87X3aIRXb4aonpQ2aB3kY4MzYoZ6HWtTiS5cIZEYP8vD2z34GqPLJwugCA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsc
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[]}
      J5d+81q3vC3/Jx3TIXNDsbJs6FGMQF0HSYm+Bk9eOJgIA5OlwdU/ER9GhNzQEgJLBbK/h/3jB0JE8PYsLOX0Ag==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsd
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[]}
      qmJ8nb4YtNL8IkPNqvhFh0B4J8sCNnlUp7iVkvw8EzXPtNYIBFptCSlnzwga27qEh/CfiWL/UBW3LTJqJlVXDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:listse
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[]}
      0N73W0z56mAF/Ud35p+ZoIU9W+xdeKsTzcQ/SolhQJTiGzrmfiOcMRQjW4RNmywNdsutjffe91ZvFNLKpDjfDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:listsf
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[]}
      IXZ8EUDaMdjOBy94CQFjxamdNRMUq0GKvScZXucZPAE3VYl3vpc7Cs0j++U9qlEc7WRgTLqlxTaQ2IpiuizWBA==
  - - SET
    - windrose:{watch}:server:fra/ns1:moves
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"shaky/fra ipv4":{"serial":1,"from":0,"to":1,"at":30072.367118000002,"isRecovery":false,"backoffs":[],"lost":""}}}
      s1SyMriCSmHD+W7fnvwa8Ssu3AVqejD0yvILLZlljGoFOmt8MrpywAwYEj3gF1SsDFCmg8zC1y4NJLWSkNB7Dw==
  - - SET
    - windrose:{watch}:server:fra/ns1:overrides
    - |-
      {"format":1,"life":1799157541529,"part":6,"body":{"made":[{"id":"65535cf114","target":{"kind":"team","team":"pay","site":"fra"},"action":"drain","reason":"all pools","author":"pay-ci (team pay)","createdAt":1799157548332},{"id":"08b9fd831c","target":{"kind":"pool","service":"wiki","site":"fra"},"action":"down","outage":["wiki"],"reason":"move","author":"root","createdAt":1799157548788,"expiresAt":1801749548788},{"id":"08b9fd831d","target":{"kind":"pool","service":"app","site":"fra"},"action":"drain","reason":"release","author":"sre","createdAt":1799157549298,"expiresAt":1799243949298,"deploy":{"sick":["app/fra/192.0.2.71"]}},{"id":"65535cf115","target":{"kind":"pool","service":"excused","site":"fra"},"action":"drain","reason":"repair","author":"root","createdAt":1799157549705},{"id":"08b9fd831e","target":{"kind":"pool","service":"tax","site":"iad"},"action":"up","reason":"forgotten","author":"root","createdAt":1799157573640,"expiresAt":1801749573640}],"cleared":[],"ends":{"start":1799157541529.33,"at":{"08b9fd831c":2592007259,"08b9fd831d":86407769,"08b9fd831e":2592032111}}}}
      4PShHVP9mylfNkspTGqfcEa8iHaEUuBuEojbw+fKfxTvk2s2smW0XTIdYUBU0dFK2NoQX7Jx6mUyXJc8F7PdCg==
  - - SET
    - windrose:{watch}:server:fra/ns1:page
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"url":null,"addresses":["127.0.0.1"]}}
      H9Bacst+w127eEtIoZ1uSqW5cnxJjA2gPLZb2wptfdb/vmDfDJkyXrNqxMDwIzemGO/ueOZMJZCnSmuyQiivAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:pushes
    - |-
      {"format":1,"life":1799157541529,"part":6,"body":{"lived":30465,"last":{"34ba3bd678f7285c843a054e670d96c3":["ok","",30014,1799157543653,"fra/ns1"],"3e3eb96ff777e3567907a83c84323c30":["critical","flood",0,1799157573667,"fra/ns1"],"863cbb4eb227bf57f36eb617eaf9f689":["ok","",30025,1799157543643,"fra/ns1"],"3bfc253857ee758da882f9a8b4ad7e02":["ok","",25416,1799157548252,"fra/ns1"]}}}
      rKYj+fQDf/8/xbP/P4bVsItopTzpcbJ6hyaaXmB0Up+LlkQ714lFepO1B97HYpjklLdtzs/WOQjpilnkL7swBg==
  - - SET
    - windrose:{watch}:server:fra/ns1:readings
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{}}
      kfdyy034YRVc4JCINiKKenANbwwtrcV8oD+Gos/M3OgLepaeqnCsDtulQuiOmbDLusah2FPxvPGtt53Rj+sEAQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:receivers
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"outlines":[{"id":"27b4fe4abc657b2e","text":"command receiver for tax"},{"id":"e1ad87a34e6af798","text":"command receiver for blog"}]}}
      yf60UqMJtyK1US6Sxt0dhxMoH8ZbC3px6AY+wx/tHZQKupB1G/QAJYWtj/6qiZcabCqAwI6VlXpVVm2mq4zuAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:resolved
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"made":[],"cleared":[]}}
      PaQIg40uiMSZwPvwNhrvd3+QqFYNdjFQV1ovtus7ViIuvrhEyHgygi4aUe9zbymhsWQF5m9M6udZ4L3V+/otAA==
  - - SET
    - windrose:{watch}:server:fra/ns1:revisions
    - |-
      {"format":1,"life":1799157541529,"part":2,"body":{"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e":"H4sIAAAAAAAAA71Vy27bMBD8lYXQI8FIdpwmPLVAi16K9uD0ZAvFWlpbhClSIGk7qqF/L6iHH62NGA3QCynxMcOdWS730VIqcpHYRzv0WcF/GU2RiN49P3+FpJjrDzD9/hG0SzgpR7uCLHF6wbJSxKEwzpfoPFlIICkgmZSQ7GAcu7Dx2/TKvrmOWLSTOrfGEa+xVJGIVmQE7CFHjwt05ATMOL/z5Dwvy3yRQjPXTvowsYelxdBlZqO9rQV8+gwNA4n52eiPaRh1Up+NTr9AE8CygrK1E3MNUBBavyD0YaGvKxJQbVzBwHslIMnDcgCXWVmdLMlMWaLO2fAhYFZZs6CUgdSe7BaVgJFj4GVJZuMFJE9xXDoGS1RKwJiBlY4EJAy2qD2uQnCoVE9XoKXX2Vi38FbSJGawK0j/3GhLSuJCkQDcGtkG6chuZUadKh5fAn1llMxqAUuUymzJDqo4Br2EMOukSRlUxqjWodaLWco6q2bJ04jHfMTv47RTv41vXd9M0Md4wD+HncRpb/8seXrkk4QncRxGBzJ6yTaO8v9Ft1BmdSvXIflO+dqknY3iMY95koz5w0XGhyOjzBW9ifESOLt0joGxRKlOGVGpm8k6OQ9QWFVvOvu5O+9f00rTzr3CdwX68SL04xF6J9fyuijXUCf9/lB8u7vXFeO+YLYjAJYyY3Mn4FipuwnniWxbKcKN9fjChsvVduyY/f0H6xM0tKxPndCy3tTQss4VrCrWCxZa1kcY2i5igE2VY1uXZ3vwTq5ECI+vqQ7p46n9ZaCxbNcE7DRA+p2xraWDDPHd6D6FJp1rT1h2DmFbIYa9Fdb8TJnrQAxODGqR/y5XnehRw6KWMDyCFdahOzyKYWJ4oQ7F8Xiwf6uN5+6PL+bUuMupY1bA/o+kCFViML49ToX1sCXEVFnaSrMJYTRN0/wG9ZTdTOoHAAA="}}
      807911CjinVA6xOT01rNMJGBvF0oFXjr1wVTyj2q9Dqwm/pG9f3BtAuQNrgktmrsIXfTQr1BQ+i++mtgvQp/Aw==
  - - SET
    - windrose:{watch}:server:fra/ns1:revoked
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"made":[],"cleared":[]}}
      xEDEK0/qb3aRJ10sEELdjYjBCcmukbwxrbYN9ALyU9rCOkLo6m32CMzZe2LHbBvssteLr1cD/YSNTNESpLXXDA==
  - - SET
    - windrose:{watch}:server:fra/ns1:rollouts
    - |-
      {"format":1,"life":1799157541529,"part":7,"body":{"ledger":[{"plan":"Plan: no clients move between sites.\n+ pay.watch.example. is steered by pay\n~ check script, 2 targets: 2 passed\n+ services.pay: { policy: failover, ttl: 1s, checks: [script], pools: { fra: [192.0.2.30], iad: [198.51.100.30] } } added\n~ zones[\"watch.example\"].steer.pay is pay, was not set","origin":"vm:/tmp/windrose-release-N7NOst/pay/pay.yaml","reason":"first","kind":"apply","author":"root","team":"pay","previous":null,"heads":{},"ownContent":"147d1ba30d50a6a06aa41b30516fe63e54d6a7147a743b13cdfab19188ad8496","content":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","id":"14ac9abaea","first":"fra/ns1","at":1799157547453,"parent":null,"knew":[],"forgot":0,"generation":1,"agreed":["fra/ns1"],"doneAt":1799157547967}],"serving":"5528f49de8f88b5283e9145a4639b12c2944ff2394f7127420e007ee424c7f3e","waiting":[]}}
      yzridosgbJ+7j9WJWAHsXkxujzwyYwjA/lj10CjQ5zDmSFZrxfge0WAleKaCRdw3LKV0VmZO1gaTucJ9xbZ+Cg==
  - - SET
    - windrose:{watch}:server:fra/ns1:tokens
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":{"digest":"1f04ff9384cdcaf4","tokens":[{"id":"79f79c3d2c1d5bb6","name":"pay-ci"},{"id":"b8032db68d012d6f","name":"sre"}]}}
      kL1fWpwnW9x1y7344j3/sOMVAah3zheEruvNPjJ9oR+sLs3ECoaF1jP1fOihxtkc6FWtM1+nn/J/t+UrXdKGAg==
  - - SET
    - windrose:{watch}:server:fra/ns1:told
    - |-
      {"format":1,"life":1799157541529,"part":2,"body":{"f3c0b84e/sin":{"status":"down","harms":"CTh8SuVG FHC7K6hH","tickets":[0],"update":0,"hasNewKeys":true,"services":1,"id":"sin-20270105T135933Z","at":1799157573740,"isOwn":true},"299be5aa/answers_failing:":{"status":"down","harms":"Q6R-zxr8","update":0,"hasNewKeys":true,"services":0,"id":"answers_failing-20270105T140013Z","at":1799157613375,"isOwn":true}}}
      UeDQvKNdeeE0n1HXxmFETPPCyUBUDKRDM6SQvD0BRZdxWSnxzN6E198yqWCtZ6q09jcswV7sNxAXVYES+I60DA==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesa
    - |-
      {"format":1,"life":1799157541529,"part":5,"body":[0,[2,"af16d6651eb9b65627e41b3663010111"],[3,"95f3cffeb8cc60b470fc5c20a8742328",[0,"exit code 2",3,0,null,false]],[4,"a1d2e0b01d71e5488c7bacaa111bb5ad",[1,"exit code 0",1,5.6]]]}
      e1uHN647kSNulXk1q9E2rzCar/mHwQHEHSVIWktocg5+mIMZ/ozOy5E/D7g1wycM62Y5xi0AKast2Xx2SYLICg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesb
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      8H2vHeeLn2ha4YR8V6b/cyR3rSeSbO5o8x1BA7eHjLXcE6NFZbhH79djaSAI/ccCXAQ118wbQ6zAmTs4fFBBDg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesc
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      FKWMcbgbyktm/9l0nZa+sqGFibxpnTwJMsN8L0bJmT4b4kAIliVkB/vHt9dE7un9B/0rJYqMOovDcBD6N4CpCA==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesd
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      lyY0agUrQEGnkZbkrvYeg16es9vDOOpglDc2j/lk/0bbzX2/RMT8JPGOSxZIhdMjj5QliF/hJpFqcNL2DbkbCg==
  - - SET
    - windrose:{watch}:server:fra/ns1:votese
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      i3Ftuj6ALIa5bp53MCSrK7uu4v9tS4Sys9D/LCoK8cndXXvkzw6Dmrh0F69yQ91ipZO0Dc8mUXeM+69HLk/nDw==
  - - SET
    - windrose:{watch}:server:fra/ns1:votesf
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      hGVNT3ARm8Xdcrbys2QfQXngFIOmiUT326XP5Urnu5/DLdcPyg58wuy5qShFzDLkJToJwCpQSyDHqniJ/UOACQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsa
    - |-
      {"format":1,"life":1799157541529,"part":3,"body":[0,[0,"#d5589c5fc82eb756",{"type":"command","name":"script","intervalMs":2000,"timeoutMs":1900,"rise":1,"fall":3,"jitter":0.1,"vantages":"all","argv":["probe"],"env":[]}],[2,"a1d2e0b01d71e5488c7bacaa111bb5ad",["198.51.100.31","ipv4","#d5589c5fc82eb756","iad","","pay"]],[3,"95f3cffeb8cc60b470fc5c20a8742328",["198.51.100.99","ipv4","#d5589c5fc82eb756","iad"]],[4,"af16d6651eb9b65627e41b3663010111"]]}
      yZNUBm0Zsdy5OHSHzIXkxVxOAdtCZFnvoRH+8xiPWQjuIP9etquEicSDNSUqDyXsZbcbx4g8Zs+PPmMPexO8Cw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsb
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      aa6zjHDccPeR4M934sgSAIrmynb6Su3mIj+Il5aBrIo0aYYdycL/2D2kOUvFq6gGaSxAGqpVtpR9x3K7iMqdAw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsc
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      A6Os74Zzqx/4yHNlV2EzBBBLiJ16+7rJBhPuitLacAyU97RIW7+CWqqWU8cyCETyerU0OotYRhlx+RbKbdy4DA==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsd
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      7yTP1MhGBYkgK1F1Rot/O54zw/33RsRktRqYrl6kgePp3uL/tBiLgHEPbnHAFI0cV3vHLiubfKZn3PuM0GcQCQ==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantse
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      GVhV41H67Pu1/nNsTYEJskyvoTJOxybwW6P6GKCQog+J7NETwOMBG0jmmYdI2GDhOMjQA6nHT9OFWbmshFb/Bw==
  - - SET
    - windrose:{watch}:server:fra/ns1:wantsf
    - |-
      {"format":1,"life":1799157541529,"part":1,"body":[0]}
      mVJcv3rHo88n6vFXPeC0PLA0N4V2k+qeb0f+wUE+4fU7OY6E/qIBDhydUcYESgfVfcgrlaEpL4Z6BHl+G8oQAQ==
