import { isIP } from 'node:net'
import { readPrefix } from '@windrose/ip'
import { CommandFailure } from '@windrose/terminal'
import { type Document, parseDocument, Scalar, YAMLMap } from 'yaml'
import * as z from 'zod'
import { followReceivers, type Receiver } from '../folder/derived/derive-receivers.ts'
import { replaceValue, yamlScalar } from '../folder/edits/edit-yaml.ts'
import { CLUSTERS_FILE, FLEET_FOLDER } from '../folder/layout.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { type ClusterMember, OBJECT_NAME } from './cluster-folder.ts'

/** The Service of the chart's store, as the pods of its namespace call it. */
export const STORE_HOST: string = `${OBJECT_NAME}-store`
/** The Service of the chart's control API, as the pods of its namespace call it. */
export const CONTROL_HOST: string = `${OBJECT_NAME}-control`

/** The values of a new cluster, without what `withDerived` adds. `image` is `REPOSITORY` or `REPOSITORY:TAG`. */
export function formatNewValues({ vantage, addresses, hasStore }: ClusterMember, image: string | undefined): string {
  const { address, family } = addresses[0]!
  const [, repository = 'localhost/windrose', tag = ''] = /^(.+?)(?::([\w.-]+))?$/.exec(image ?? '') ?? []
  const any = family === 4 ? '0.0.0.0' : '[::]'
  return `# The values of the cluster ${vantage}. "windrose fleet sync" rewrites zones and fleet.checksum, and health.stores and the
# shared receivers in the configuration. All else is yours to edit; the chart's values.yaml lists more.
fullnameOverride: ${OBJECT_NAME}
image: { repository: ${JSON.stringify(repository)}, tag: ${JSON.stringify(tag)} }
fleet: { secret: ${OBJECT_NAME}, checksum: "" }
replicas: 2
# Without a request, the name server would get the least CPU on a busy node.
resources: { requests: { cpu: 250m, memory: 192Mi } }
env: [{ name: WINDROSE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
listen: "${any}:53"
metrics: "${any}:9153"
service: { loadBalancerIP: ${yamlScalar(address)} }
# If your load balancer cannot share an address, give the store another one, and run "windrose fleet sync". If it takes no
# loadBalancerIP, as on AWS, write that address as store_address in ${CLUSTERS_FILE}.
store: { enabled: ${hasStore}, service: { loadBalancerIP: ${yamlScalar(address)} } }
controller:
  enabled: true
  site: ${JSON.stringify(vantage)}
  api: ["https://${CONTROL_HOST}:8053"]
  secret: ${OBJECT_NAME}
  privateCA: true
configuration: |
  # The settings of this cluster's name servers. Sites, checks, services and zones are in ${FLEET_FOLDER}/${FLEET_FILE}.
  include: ${FLEET_FILE}

  control:
    listen: [127.0.0.1:8053, "${any}:8443"]
    cert_file: api.crt
    key_file: api.key
    tokens: tokens.yaml

  health:
    vantage: ${yamlScalar(vantage)}
    keys: fleet.yaml
    signing_key: fleet.key
    stores: []
`
}

const NETWORK = z
  .string()
  .refine(
    (text) => readPrefix(text)?.hostBitsSet === false,
    'expected a prefix without host bits, such as 192.0.2.0/24',
  )

const BALANCER_ADDRESS = z
  .string()
  .refine((text) => text === '' || isIP(text), 'expected an IP address, or "" if your load balancer takes none')

const VALUES = z.object({
  configuration: z.string(),
  zones: z.record(z.string(), z.string()).default({}),
  image: z.object({ repository: z.string(), tag: z.string().default('') }).optional(),
  controller: z.object({ site: z.string(), networks: z.array(NETWORK).default([]) }),
  store: z.object({ service: z.object({ loadBalancerIP: BALANCER_ADDRESS.nullish() }).nullish() }),
})

/** What the folder needs to know of the values of a cluster. */
export type ChartValues = z.infer<typeof VALUES>

/** The size limit of the files in a cluster's values. A ConfigMap may have 1 MiB. */
export const FILES_KIB_MAX = 1000

/** Parses the values of a cluster. Throws a CommandFailure. */
export function readValues(file: string, text: string): ChartValues {
  const refuse = (reason: string): never => {
    throw new CommandFailure(`${file}: ${reason}. Correct it first; nothing has changed`)
  }
  if (text.length > 4 * FILES_KIB_MAX * 1024) refuse(`more than ${4 * FILES_KIB_MAX} KiB`)
  const document = documentOf(text)
  const [fault] = document.errors
  if (fault !== undefined) refuse(fault.message.split('\n')[0]!.replace(/:$/, ''))
  let value: unknown
  try {
    value = document.toJS()
  } catch (error) {
    refuse((error as Error).message)
  }
  const { data, error } = VALUES.safeParse(value)
  return data ?? refuse(`invalid ${error.issues[0]!.path.join('.') || 'values'}: ${error.issues[0]!.message}`)
}

/** What the values of a cluster get from the rest of the folder. */
export interface DerivedValues {
  readonly checksum: string
  readonly files: Readonly<Record<string, string>>
  /** The entries of `health.stores`, as YAML. */
  readonly stores: readonly string[]
  /** The shared receivers, and the ids of those that the values had from there. */
  readonly receivers: readonly Receiver[]
  readonly formerReceivers: readonly string[]
}

/** The text of a cluster's values with what is derived. All other values stay, and so do their comments. */
export function withDerived(
  file: string,
  { text, values }: { text: string; values: ChartValues },
  derived: DerivedValues,
): string {
  const { checksum, files, stores, receivers, formerReceivers } = derived
  const document = documentOf(text)
  const block = (value: string): Scalar => Object.assign(new Scalar(value), { type: Scalar.BLOCK_LITERAL })
  const list = `[${stores.map((store) => `\n    ${store}`).join(',')}]`
  const own = replaceValue(values.configuration, ['health', 'stores'], list)
  document.setIn(['fleet', 'checksum'], Object.assign(new Scalar(checksum), { type: Scalar.QUOTE_DOUBLE }))
  document.set('configuration', block(followReceivers(file, own, formerReceivers, receivers)))
  const zones = new YAMLMap<string, Scalar>()
  for (const [name, content] of Object.entries(files)) zones.set(name, block(content))
  zones.commentBefore = ` Copies of the files in ${FLEET_FOLDER}/. Edit them there.`
  document.set('zones', zones)
  return document.toString({ lineWidth: 0 })
}

/** Helm reads YAML 1.1, in which `no` and `on` are not strings. */
function documentOf(text: string): Document {
  return parseDocument(text, { version: '1.1', logLevel: 'error' })
}
