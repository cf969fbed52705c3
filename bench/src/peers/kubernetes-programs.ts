import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'

/** How to reach a real API server of Kubernetes on loopback. The benchmark and the tests in test/peers start one. */
export interface ClusterAccess {
  /** Such as `https://127.0.0.1:20443`. */
  readonly url: string
  /** A bearer token that may do everything. Service accounts have only the rights that RBAC gives them. */
  readonly token: string
  /** The file with the authority of the server's certificate. */
  readonly caFile: string
  /** The file with all three, for clients. */
  readonly kubeconfig: string
}

/** One request, without the start of a kubectl. A PATCH is a merge patch. Rejects unless the status is 2xx. */
export async function askCluster(access: ClusterAccess, method: string, path: string, body?: object): Promise<string> {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const headers = { authorization: `Bearer ${access.token}`, 'content-type': type }
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(access.url + path, { method, headers, ca: readFileSync(access.caFile, 'utf8') }, resolve)
      .on('error', reject)
      .end(body && JSON.stringify(body))
  })
  const answer = await text(response)
  if (response.statusCode! >= 300) throw new Error(`${method} ${path}: status ${response.statusCode}: ${answer}`)
  return answer
}

/** Writes the files that the API server reads in `folder`, and a kubeconfig for clients. */
export function writeCredentials(folder: string, port: number): ClusterAccess {
  const access = {
    url: `https://127.0.0.1:${port}`,
    token: randomBytes(16).toString('hex'),
    caFile: join(folder, 'certificates/apiserver.crt'),
    kubeconfig: join(folder, 'kubeconfig'),
  }
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(join(folder, 'accounts.pem'), privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(join(folder, 'tokens.csv'), `${access.token},admin,1,system:masters\n`)
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server: access.url, 'certificate-authority': access.caFile } }],
    users: [{ name: 'admin', user: { token: access.token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
    'current-context': 'test',
  }
  writeFileSync(access.kubeconfig, JSON.stringify(kubeconfig), { mode: 0o600 })
  return access
}

/** Both arguments are URLs. */
export function etcdCommand(clients: string, peers: string): string[] {
  return [
    'etcd',
    '--data-dir=etcd',
    // A slow disk would make requests time out.
    '--unsafe-no-fsync',
    `--listen-client-urls=${clients}`,
    `--advertise-client-urls=${clients}`,
    `--listen-peer-urls=${peers}`,
    `--initial-advertise-peer-urls=${peers}`,
    `--initial-cluster=default=${peers}`,
  ]
}

/** `store` is the URL of etcd. Services get addresses of both families. */
export function apiServerCommand(port: number, store: string): string[] {
  return [
    'kube-apiserver',
    `--etcd-servers=${store}`,
    '--bind-address=127.0.0.1',
    `--secure-port=${port}`,
    // The reconciler refuses to advertise a loopback address.
    '--advertise-address=127.0.0.1',
    '--endpoint-reconciler-type=none',
    '--cert-dir=certificates',
    '--token-auth-file=tokens.csv',
    '--authorization-mode=RBAC',
    '--service-account-issuer=https://issuer.invalid',
    '--service-account-key-file=accounts.pem',
    '--service-account-signing-key-file=accounts.pem',
    '--service-cluster-ip-range=203.0.113.0/24,2001:db8:ffff::/112',
    '--request-timeout=10m',
  ]
}

const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'

/** Gives a Service in the namespace default an EndpointSlice with three ready pods, as the controller manager would. */
export function createPods(access: ClusterAccess, service: string): Promise<string> {
  const metadata = { name: service, labels: { 'kubernetes.io/service-name': service } }
  const slice = { metadata, addressType: 'IPv4', ports: [{ port: 8080 }], endpoints: podsOf(service, true) }
  return askCluster(access, 'POST', SLICES, slice)
}

/** Changes all pods that `createPods` has made. */
export function setPodsReady(access: ClusterAccess, service: string, isReady: boolean): Promise<string> {
  return askCluster(access, 'PATCH', `${SLICES}/${service}`, { endpoints: podsOf(service, isReady) })
}

function podsOf(service: string, ready: boolean): readonly object[] {
  return [1, 2, 3].map((i) => ({
    addresses: [`198.51.100.${i}`],
    conditions: { ready, serving: ready, terminating: false },
    nodeName: `node-${i}`,
    targetRef: { kind: 'Pod', namespace: 'default', name: `${service}-${i}` },
  }))
}
