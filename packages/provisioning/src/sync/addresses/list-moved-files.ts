import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { octetsOfText, textOfOctets } from '@windrose/config'
import { readSocketAddress } from '@windrose/ip'
import { type AddressChange, replacementsFor, WITH_ADDRESSES } from '../../folder/address-change.ts'
import { readCertificates } from '../../folder/authorities.ts'
import { replaceValue, yamlList } from '../../folder/edits/edit-yaml.ts'
import { parseSettings } from '../../folder/edits/edits.ts'
import { replaceAddresses } from '../../folder/edits/replace-addresses.ts'
import { certificatePaths, OWN_FILE } from '../../folder/layout.ts'
import { withPort } from '../../folder/read-answers.ts'
import { certifiedNames, isServer } from '../../folder/read-folder.ts'
import { type CarriedFile, type CarriedFiles, textIn } from '../../remote/transfer.ts'
import type { SeenMachine } from '../survey.ts'

/** The files of a machine that change with these addresses. It edits the machine's own texts, so what was edited there stays. */
export function listMovedFiles(
  machine: SeenMachine,
  changes: readonly AddressChange[],
  files: CarriedFiles = machine.state.files,
): CarriedFiles {
  const addresses = replacementsFor(changes, machine.member)
  const moved = new Map<string, CarriedFile>()
  for (const path of WITH_ADDRESSES.filter((candidate) => files.has(candidate))) {
    const before = textOfOctets(files.get(path)!.content)
    const replaced = replaceAddresses(before, addresses)
    const after = path === OWN_FILE ? keepListening(machine, before, replaced) : replaced
    if (after !== before) moved.set(path, { content: octetsOfText(after) })
  }
  if (!changes.some(({ member }) => member === machine.member)) return moved
  const wanted = (machine.member.addresses ?? []).flatMap((listener) => [
    listener.address,
    listener.private ?? listener.address,
  ])
  for (const use of ['store', 'api'] as const) {
    const paths = certificatePaths(machine.state.settings, use)
    if (paths.length === 0) continue
    const [own] = readCertificates(`/etc/${paths[0]} on ${machine.name}`, textIn(files, paths[0]!))
    const [filed] = readCertificates(join(machine.folder, paths[0]!))
    if (own === undefined || filed === undefined) continue
    const [has, gets] = [own, filed].map((certificate) => certifiedNames(certificate).addresses)
    if (wanted.some((address) => gets!.includes(address) && !has!.includes(address)))
      for (const path of paths) moved.set(path, { content: readFileSync(join(machine.folder, path)) })
  }
  return moved
}

/** The former addresses on which a server goes on answering, as `ADDRESS:PORT`. Resolvers may remember them for days. */
export function listKept({ former, state }: SeenMachine): string[] {
  return [state.settings.listen ?? []].flat().flatMap((text) => {
    const read = readSocketAddress(String(text))
    const isKept = !('problem' in read) && read.address in former && state.addresses.includes(read.address)
    return isKept ? withPort(read.address, read.port) : []
  })
}

/** Lets `listen` have the former addresses that the machine still has, and no others. `before` is returned if only that would differ. */
export function keepListening(machine: SeenMachine, before: string, replaced: string): string {
  if (!isServer(machine.member) || Object.keys(machine.former).length === 0) return replaced
  const listOf = (text: string): string[] => [parseSettings(`/etc/${OWN_FILE}`, text).listen ?? []].flat().map(String)
  const present = listOf(replaced).filter((address) => replaceAddresses(address, machine.former) === address)
  const wanted = [...new Set([...present, ...listKept(machine)])]
  if (present.length === 0 || wanted.join() === listOf(replaced).join()) return replaced
  const withWanted = (text: string): string => replaceValue(text, ['listen'], yamlList(wanted))
  return withWanted(replaced) === withWanted(before) && wanted.join() === listOf(before).join()
    ? before
    : withWanted(replaced)
}
