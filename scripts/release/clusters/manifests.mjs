// @ts-check
/** What the clusters have before windrose: an ingress controller and applications. */

/**
 * Traefik with its default settings, in which an application without pods gets 404.
 * @param {string} address Of its load balancer.
 */
export function formatIngressController(address) {
  const args = [
    ...['--global.checknewversion=false', '--global.sendanonymoususage=false'],
    ...['--entrypoints.https.address=:8443', '--entrypoints.https.http.tls=true'],
    '--providers.kubernetesingress.ingressendpoint.publishedservice=default/traefik',
  ]
  // Without a request, it would miss its probes while other pods start.
  const resources = { requests: { cpu: '250m' } }
  const container = { image: 'docker.io/library/traefik:3', command: ['traefik', ...args], resources }
  return formatList([
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'traefik' } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'traefik' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name: 'traefik', namespace: 'default' }],
    },
    deploymentOf('traefik', container, 8443, { serviceAccountName: 'traefik' }),
    serviceOf('traefik', 443, 8443, { type: 'LoadBalancer', loadBalancerIP: address }),
  ])
}

/**
 * An application without a health page, whose Ingress knows only its public name.
 * @param {string} name
 * @param {Record<string, string>} [annotations]
 */
export function formatApplication(name, annotations = {}) {
  const container = {
    image: 'busybox:1.37',
    command: ['busybox', 'httpd', '-f', '-p', '8080', '-h', '/home'],
  }
  const backend = { service: { name, port: { number: 80 } } }
  return formatList([
    deploymentOf(name, container, 8080),
    serviceOf(name, 80, 8080),
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name, annotations },
      spec: { rules: [{ host: `${name}.example.com`, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }] },
    },
  ])
}

/** @param {string} name @param {object} container @param {number} port */
function deploymentOf(name, container, port, more = {}) {
  const labels = { app: name }
  const containers = [
    { name, ...container, readinessProbe: { tcpSocket: { port }, periodSeconds: 2, timeoutSeconds: 5 } },
  ]
  const template = { metadata: { labels }, spec: { containers, terminationGracePeriodSeconds: 1, ...more } }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template },
  }
}

/** @param {string} name @param {number} port @param {number} targetPort */
function serviceOf(name, port, targetPort, more = {}) {
  const spec = { selector: { app: name }, ports: [{ port, targetPort }], ...more }
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }
}

/** @param {readonly object[]} items */
function formatList(items) {
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
}
