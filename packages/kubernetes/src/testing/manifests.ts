/** Objects as an API server sends them. */
const metadata = (name, annotations) => ({ namespace: 'shop', name, uid: name, resourceVersion: '1', annotations })
const balancer = (addresses) => ({
  loadBalancer: {
    ingress: addresses.map((address) => (/^[\d.]+$|:/.test(address) ? { ip: address } : { hostname: address })),
  },
})

export const service = (name, host, addresses, annotations = {}) => ({
  metadata: metadata(name, { 'windrose/hostname': host, ...annotations }),
  spec: { type: 'LoadBalancer' },
  status: balancer(addresses),
})

export const ingress = (name, hosts, addresses, annotations: object = { 'windrose/publish': 'true' }) => ({
  metadata: metadata(name, annotations),
  spec: { rules: hosts.map((host) => ({ host })), defaultBackend: { resource: { kind: 'Bucket', name } } },
  status: balancer(addresses),
})

export const gateway = (name, addresses, hostname?) => ({
  metadata: metadata(name, {}),
  spec: { listeners: [{ name: 'web', port: 443, protocol: 'HTTPS', hostname }] },
  status: { addresses: addresses.map((value) => ({ value })) },
})

export const route = (name, hostnames, parentRef, accepted = 'True') => ({
  metadata: metadata(name, { 'windrose/publish': 'true' }),
  spec: { hostnames, parentRefs: [parentRef], rules: [{ backendRefs: [{ kind: 'Bucket', name }] }] },
  status: { parents: [{ parentRef, conditions: [{ type: 'Accepted', status: accepted }] }] },
})

/** One endpoint for each value of `ready`. */
export const slice = (name, ...ready) => ({
  metadata: { ...metadata(`${name}-${ready.length}`, {}), labels: { 'kubernetes.io/service-name': name } },
  endpoints: ready.length === 0 ? null : ready.map((isReady) => ({ conditions: { ready: isReady } })),
})

/** A copy with more fields in `metadata`, `spec` or `status`. */
export const patched = (manifest, patch) => ({
  ...manifest,
  ...Object.fromEntries(Object.entries(patch).map(([key, fields]) => [key, { ...manifest[key], ...fields }])),
})
