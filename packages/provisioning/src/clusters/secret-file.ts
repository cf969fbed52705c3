import { existsSync } from 'node:fs'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { parse } from 'yaml'
import * as z from 'zod'
import { makeSecrets, randomSecret } from '../folder/member.ts'
import { OBJECT_NAME } from './cluster-folder.ts'

/** The files of a Secret, by name. */
export type SecretFiles = Readonly<Record<string, Buffer>>

/** Only the Secret has these. All its other files are made from the rest of the folder. */
const OWN = ['fleet.key', 'redis.password', 'token'] as const
/** The files of a Secret, with the cluster's own key, password and token. */
export type OwnSecrets = SecretFiles & Readonly<Record<(typeof OWN)[number], Buffer>>

/** `kubectl apply` keeps a copy of the object in an annotation, which may have 256 KiB. */
const SECRET_KIB_MAX = 250

/** Makes the key, the password and the token of a new cluster. */
export function makeOwnSecrets(): OwnSecrets {
  const { password, privateKey } = makeSecrets()
  return {
    'fleet.key': Buffer.from(privateKey.export({ format: 'pem', type: 'pkcs8' })),
    'redis.password': Buffer.from(`${password}\n`),
    token: Buffer.from(`${randomSecret()}\n`),
  }
}

/** Reads the file of a cluster's Secret. Throws a CommandFailure. */
export function readSecretManifest(file: string): OwnSecrets {
  const files = existsSync(file) ? parseSecret(readTextFile(file)) : undefined
  if (files !== undefined) return files
  throw new CommandFailure(
    `${file} is missing or damaged, and it has the only copy of the cluster's keys. Restore it, as with "kubectl get secret ${OBJECT_NAME} -o yaml"; nothing has changed`,
  )
}

/** Parses a Secret; undefined unless it has a cluster's own files. */
export function parseSecret(text: string): OwnSecrets | undefined {
  if (text.length > 4 * SECRET_KIB_MAX * 1024) return undefined
  try {
    const { data } = z.object({ data: z.record(z.string(), z.base64()) }).parse(parse(text, { logLevel: 'error' }))
    const files = Object.fromEntries(
      Object.entries(data).map(([name, base64]) => [name, Buffer.from(base64, 'base64')]),
    )
    return OWN.every((name) => files[name]?.length) ? (files as OwnSecrets) : undefined
  } catch {
    return undefined
  }
}

/** Formats the manifest of a Secret. Throws a CommandFailure if it is too large. */
export function formatSecret(site: string, files: SecretFiles): string {
  const lines = Object.entries(files).map(([name, octets]) => `  "${name}": "${octets.toString('base64')}"\n`)
  const text = `# The keys of the cluster ${site}, and the files of shared/. "windrose fleet sync" rewrites it. Do not commit it.
apiVersion: v1
kind: Secret
metadata:
  name: ${OBJECT_NAME}
data:
${lines.sort().join('')}`
  if (text.length <= SECRET_KIB_MAX * 1024) return text
  throw new CommandFailure(
    `the Secret of ${site} would have more than ${SECRET_KIB_MAX} KiB: move large files from shared/ to a Secret of your own, and name that in the value "secret"; nothing has changed`,
  )
}
