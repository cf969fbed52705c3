import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, join } from 'node:path'
// The index would also load the clients for exec, attach and port forwarding.
import { KubeConfig } from '@kubernetes/client-node/dist/config.js'
import { readText } from '@windrose/system'
import { printableText } from '@windrose/text'
import { ClusterApi } from './cluster-api.ts'
import { limitPlugin } from './credential-plugin.ts'
import { type KubeCluster, type KubeUser, readKubeconfig } from './read-kubeconfig.ts'

/**
 * Finds the cluster as kubectl does: in `file`, in KUBECONFIG, in ~/.kube/config, or by the pod's service account. Throws an Error
 * with a message for people.
 */
export function loadKubeconfig(file: string | undefined, context: string | undefined): ClusterApi {
  const { KUBECONFIG, KUBERNETES_SERVICE_HOST } = process.env
  const searched = KUBECONFIG || join(homedir(), '.kube/config')
  const files = file === undefined ? searched.split(delimiter).filter(existsSync) : [file]
  if (files.length > 0 || context !== undefined) {
    const { cluster, user } = readKubeconfig(files, context)
    return connect(cluster, user)
  }
  if (!KUBERNETES_SERVICE_HOST) {
    throw new Error(`no cluster found in ${searched}: run this in a pod, or name a kubeconfig with --kubeconfig`)
  }
  const config = new KubeConfig()
  config.loadFromCluster()
  return new ClusterApi(config.getCurrentCluster()!.server, (options) =>
    withoutAgents(config).applyToHTTPSOptions(options),
  )
}

/** The client library does TLS, proxies and credential plugins. This adds what kubectl does and the library does not. */
function connect(cluster: KubeCluster, given: KubeUser): ClusterApi {
  const server = cluster.server ?? ''
  if (!/^https?:$/.test(URL.parse(server)?.protocol ?? '')) {
    throw new Error(`invalid server "${printableText(server)}" in the kubeconfig: expected an https:// URL`)
  }
  // As behind `kubectl proxy`. Credentials go over plain HTTP only if the file accepts an insecure connection.
  const isPlain = server.startsWith('http:') && !cluster['insecure-skip-tls-verify']
  const user = isPlain ? {} : given
  const tokenOf = followToken(user)
  const name = 'chosen'
  const config = new KubeConfig()
  config.loadFromString(
    JSON.stringify({
      clusters: [{ name, cluster: isPlain ? { ...cluster, 'insecure-skip-tls-verify': true } : cluster }],
      users: [{ name, user: { ...user, exec: tokenOf() ? undefined : withExecInfo(user.exec, cluster) } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
      'current-context': name,
    }),
  )
  const authorize = limitPlugin(config)
  return new ClusterApi(server, async (options, signal) => {
    withoutAgents(config)
    await authorize(options, signal)
    const token = tokenOf()
    options.headers = {
      ...options.headers,
      ...(token && { Authorization: `Bearer ${token}` }),
      ...(user['as-uid'] && { 'Impersonate-Uid': user['as-uid'] }),
      ...(user['as-groups'] && { 'Impersonate-Group': user['as-groups'] }),
    }
  })
}

/** The library would keep its first agent, and with it certificates that are rotated later. It has no option for this. */
function withoutAgents(config: KubeConfig): KubeConfig {
  const { agentCache } = config as unknown as { readonly agentCache: Map<string, unknown> }
  agentCache.clear()
  return config
}

/** Reads `tokenFile` at each call. While a rotation leaves it missing or empty, the last token counts. */
function followToken({ token, tokenFile }: KubeUser): () => KubeUser['token'] {
  let last = token
  return () => {
    if (!tokenFile) return last
    let problem = 'it is empty'
    try {
      last = readText(tokenFile).trim() || last
    } catch (error) {
      problem = (error as Error).message
    }
    if (last) return last
    throw new Error(printableText(`cannot read the tokenFile ${tokenFile} of the kubeconfig: ${problem}`, 1000))
  }
}

/** Credential plugins read from this variable which version to answer in, and that nobody can type a password. */
function withExecInfo(exec: KubeUser['exec'], cluster: KubeCluster): KubeUser['exec'] {
  if (!exec) return undefined
  const { 'certificate-authority': file, ...rest } = cluster
  const info = exec.provideClusterInfo && {
    cluster: { ...rest, ...(file && { 'certificate-authority-data': Buffer.from(readText(file)).toString('base64') }) },
  }
  const request = { kind: 'ExecCredential', apiVersion: exec.apiVersion, spec: { interactive: false, ...info } }
  return { ...exec, env: [...(exec.env ?? []), { name: 'KUBERNETES_EXEC_INFO', value: JSON.stringify(request) }] }
}
