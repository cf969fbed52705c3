import type { DnsClient } from '@windrose/dns-client'
import { type Disk, decodeText } from '@windrose/system'
import type { ReadSource } from '@windrose/what-if'
import { readEndpoints } from '../read-endpoints.ts'
import { FILE_OCTETS_MAX } from './file-reader.ts'
import type { SourceReading } from './list-publisher.ts'
import { findUnreadableInList, parseEndpointFile } from './parse-endpoint-file.ts'
import { readSrv } from './srv-reader.ts'

/** Reads sources for a plan, with the parsers and limits of those that a server follows. */
export function onceReader(disk: Disk, dns: DnsClient): ReadSource {
  return async (declared) => {
    const reading =
      declared.kind === 'file'
        ? readFile(disk, declared.file, declared.labels)
        : (await readSrv(dns, declared.name, declared.resolvers)).known!
    if ('problem' in reading) return { problem: reading.problem }
    // Which endpoints stay depends on what each server has resolved before.
    if (reading.unresolved?.isStandby === false) return { problem: reading.unresolved.problem }
    const endpoints = readEndpoints(reading.endpoints)
    return 'problem' in endpoints ? endpoints : { endpoints }
  }
}

function readFile(disk: Disk, file: string, labels: Readonly<Record<string, string>>): SourceReading {
  const octets = disk.readRegularFile(file, FILE_OCTETS_MAX)
  if ('problem' in octets) return { problem: `cannot read ${file}: ${octets.problem}` }
  const text = decodeText(octets)
  const unreadable = findUnreadableInList(text)
  if (unreadable !== undefined) return { problem: `${file}:${unreadable.line}: ${unreadable.problem}` }
  const endpoints = parseEndpointFile(text, labels)
  if (!('problem' in endpoints)) return { endpoints }
  // The problem quotes the file, and the candidate may name one with a secret.
  const expected =
    Object.keys(labels).length === 0 ? 'one address a line, or file_sd in JSON or YAML' : 'file_sd in JSON or YAML'
  return {
    problem: `${file}${endpoints.line === undefined ? '' : `:${endpoints.line}`}: invalid list: expected ${expected}`,
  }
}
