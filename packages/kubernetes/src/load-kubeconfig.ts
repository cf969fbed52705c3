import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
// The index would also load the clients for exec, attach and port forwarding.
import { KubeConfig } from '@kubernetes/client-node/dist/config.js'
import { readText } from '@windrose/system'
import { printableText } from '@windrose/text'
import { ClusterApi } from './cluster-api.ts'

/**
 * Finds the cluster as kubectl does: in `file`, in KUBECONFIG, in ~/.kube/config, or by the pod's service account. Throws an Error
 * with a message for people.
 */
export function loadKubeconfig(file: string | undefined, context: string | undefined): ClusterApi {
  const config = new KubeConfig()
  const { KUBECONFIG, KUBERNETES_SERVICE_HOST } = process.env
  const home = join(homedir(), '.kube/config')
  const path = file ?? (KUBECONFIG || (existsSync(home) ? home : undefined))
  if (path === undefined && !KUBERNETES_SERVICE_HOST) {
    throw new Error('no cluster found: run this in a pod, or name a kubeconfig with --kubeconfig')
  }
  try {
    if (path === undefined) config.loadFromCluster()
    else if (file === undefined && path.includes(delimiter)) config.loadFromDefault()
    else {
      config.loadFromString(readText(path))
      config.makePathsAbsolute(dirname(path))
    }
  } catch (error) {
    // The other lines of a YAML error quote the file, which holds secrets.
    const [reason = ''] = (error as Error).message.split('\n')
    throw new Error(`cannot read the kubeconfig ${path}: ${printableText(reason)}`)
  }
  if (context !== undefined) config.setCurrentContext(context)
  const server = config.getCurrentCluster()?.server
  if (server === undefined) {
    const known = printableText(config.contexts.map(({ name }) => name).join(', ')) || 'none'
    const name = JSON.stringify(config.currentContext ?? '')
    throw new Error(
      `the kubeconfig has no cluster for the context ${name}: choose one with --context (it has: ${known})`,
    )
  }
  if (!/^https?:$/.test(URL.parse(server)?.protocol ?? '')) {
    throw new Error(`invalid server "${printableText(server)}" in the kubeconfig: expected an https:// URL`)
  }
  return new ClusterApi(server, (options) => config.applyToHTTPSOptions(options))
}
