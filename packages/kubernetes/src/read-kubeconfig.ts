import { dirname, resolve } from 'node:path'
import { readText } from '@windrose/system'
import { printableText } from '@windrose/text'
import { parse } from 'yaml'
import * as z from 'zod'

/** The fields of a cluster that are not just passed on to the client library. */
export interface KubeCluster {
  readonly server?: Maybe<string>
  readonly 'certificate-authority'?: Maybe<string>
  readonly 'certificate-authority-data'?: Maybe<string>
  readonly 'insecure-skip-tls-verify'?: Maybe<boolean>
}

/** The fields of a user that are not just passed on to the client library. */
export interface KubeUser {
  readonly token?: Maybe<string>
  readonly tokenFile?: Maybe<string>
  readonly 'as-uid'?: Maybe<string>
  readonly 'as-groups'?: Maybe<string[]>
  readonly exec?: Maybe<{
    readonly apiVersion?: Maybe<string>
    readonly env?: Maybe<readonly unknown[]>
    readonly provideClusterInfo?: Maybe<boolean>
  }>
}

type Maybe<T> = T | null | undefined

/**
 * The cluster and the user of a context, by default of the current one. As in kubectl, the first file that has a name or a current
 * context wins, and a path is relative to its file. Throws an Error with a message for people.
 *
 * The loader of the client library refuses a name that two files have, and drops `tokenFile` and `as-groups`.
 */
export function readKubeconfig(
  files: readonly string[],
  wanted: string | undefined,
): { readonly cluster: KubeCluster; readonly user: KubeUser } {
  const configs = files.map(readOne)
  const name = wanted ?? configs.map((config) => config['current-context']).find(Boolean) ?? ''
  const contexts = configs.flatMap((config) => config.contexts ?? [])
  const context = contexts.find((entry) => entry.name === name)?.context
  const cluster = configs
    .flatMap((config) => config.clusters ?? [])
    .find((entry) => entry.name === context?.cluster)?.cluster
  if (!cluster) {
    const known = printableText(contexts.map((entry) => entry.name).join(', ')) || 'none'
    throw new Error(
      `the kubeconfig has no cluster for the context ${JSON.stringify(name)}: choose one with --context (it has: ${known})`,
    )
  }
  return {
    cluster,
    user: configs.flatMap((config) => config.users ?? []).find((entry) => entry.name === context?.user)?.user ?? {},
  }
}

type Named<Key extends string, Value> = Maybe<readonly ({ readonly name: string } & { [_ in Key]?: Maybe<Value> })[]>

interface KubeconfigFile {
  readonly 'current-context'?: Maybe<string>
  readonly contexts?: Named<'context', { readonly cluster?: Maybe<string>; readonly user?: Maybe<string> }>
  readonly clusters?: Named<'cluster', KubeCluster>
  readonly users?: Named<'user', KubeUser>
}

function readOne(file: string): KubeconfigFile {
  try {
    const value: unknown = parse(readText(file), { merge: true, uniqueKeys: false, logLevel: 'error' })
    return schemaIn(dirname(file)).parse(value ?? {})
  } catch (error) {
    const [issue] = error instanceof z.ZodError ? error.issues : []
    // The other lines of a YAML error quote the file, which holds secrets.
    const reason = issue
      ? `${issue.path.join('.') || 'top level'}: ${issue.message}`
      : (error as Error).message.split('\n')[0]!
    throw new Error(`cannot read the kubeconfig ${file}: ${printableText(reason)}`)
  }
}

function schemaIn(folder: string): z.ZodType<KubeconfigFile> {
  const text = z.string().nullish()
  const name = z.string().default('')
  const path = text.transform((given) => given && resolve(folder, given))
  const exec = z.looseObject({
    apiVersion: text,
    // A bare name is looked up in PATH.
    command: text.transform((given) => (given?.includes('/') ? resolve(folder, given) : given)),
    env: z.array(z.unknown()).nullish(),
  })
  const user = z.looseObject({
    token: text,
    tokenFile: path,
    'client-certificate': path,
    'client-key': path,
    'as-uid': text,
    'as-groups': z.array(z.string()).nullish(),
    exec: exec.nullish(),
  })
  const cluster = z.looseObject({ server: text, 'certificate-authority': path })
  return z.object({
    'current-context': text,
    contexts: z.array(z.object({ name, context: z.object({ cluster: text, user: text }).nullish() })).nullish(),
    clusters: z.array(z.object({ name, cluster: cluster.nullish() })).nullish(),
    users: z.array(z.object({ name, user: user.nullish() })).nullish(),
  })
}
