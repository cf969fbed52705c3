import { readConfiguration } from '@windrose/config'
import { decodeText } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'

/** The texts of a configuration and its files, by path. Errors are left to the server: this machine may lack secrets and databases that the server does not need from it. */
export async function readConfigurationTexts(file: string): Promise<Readonly<Record<string, string>>> {
  const { contents, problems } = await readConfiguration(file)
  if (!contents.has(file)) throw new CommandFailure(problems[0]!.message)
  return Object.fromEntries(contents.entries().map(([path, octets]) => [path, decodeText(octets)]))
}
