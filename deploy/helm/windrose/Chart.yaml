apiVersion: v2
name: windrose
description: Authoritative DNS server that answers every client with the nearest healthy site
type: application
version: 0.8.0
appVersion: 0.8.0
# The first one whose pods can wait before they stop (preStop.sleep).
kubeVersion: ">=1.30.0-0"
