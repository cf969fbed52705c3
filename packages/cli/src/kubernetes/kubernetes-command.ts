import { type Command, Option } from 'commander'
import type { KubernetesWish } from './kubernetes-verb.ts'

/** `windrose kubernetes`. Only its action loads the client library of Kubernetes. */
export function addKubernetes(program: Command): void {
  program
    .command('kubernetes')
    .summary('publish the load balancers of a Kubernetes cluster')
    .description('watch a Kubernetes cluster, and make its annotated Services, Ingresses and HTTPRoutes endpoints')
    .requiredOption('--site <name>', 'site of this cluster')
    .option('--source <name>', 'owner of the endpoints; each cluster of a site needs its own', 'kubernetes')
    .option('--namespace <name>', 'watch only this namespace; repeat for several (default: all)', addValue)
    .option('--kubeconfig <file>', "kubeconfig (default: KUBECONFIG, ~/.kube/config, or the pod's service account)")
    .option('--context <name>', 'context in the kubeconfig (default: the current one)')
    .addOption(
      new Option('--api <url>', 'control API of a server; repeat for several (default: the server on this machine)')
        .env('WINDROSE_API')
        .argParser(addValue),
    )
    .addOption(new Option('--token-file <file>', 'file with a token of the role register').env('WINDROSE_TOKEN_FILE'))
    .addOption(new Option('--ca-file <file>', 'CA certificates (PEM) to verify the servers').env('WINDROSE_CA_FILE'))
    .option(
      '--resolver <address>',
      'resolver for host names of load balancers, ADDRESS or ADDRESS:PORT; repeat for several (default: the system resolvers)',
      addValue,
    )
    .option('--metrics <address:port>', 'serve /metrics, /livez and /readyz here (default: off)')
    .action(async (options: KubernetesWish) => {
      const { runController } = await import('./kubernetes-verb.ts')
      await runController(options)
    })
}

/** An empty value stays, so that it is refused instead of lifting a limit. */
function addValue(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}
