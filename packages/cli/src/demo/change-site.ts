import { readConfiguration } from '@windrose/config'
import { CommandFailure, ExitCode, print } from '@windrose/terminal'
import { localApi } from '../client/api-options.ts'
import { ControlClient } from '../client/control-client.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { DEMO_KILL } from '../verbs/start.ts'
import { chooseStateDir, demoFile, readDownSites, writeDownSites } from './demo-files.ts'

/** `windrose demo kill SITE`: stops the origins of a site in the running demo. */
export function killSite(input: InputOf<typeof DEMO_KILL>): Promise<void> {
  return changeSite(input, true)
}

/** `windrose demo heal SITE`: starts them again. */
export function healSite(input: InputOf<typeof DEMO_KILL>): Promise<void> {
  return changeSite(input, false)
}

async function changeSite({ site, api }: InputOf<typeof DEMO_KILL>, down: boolean): Promise<void> {
  chooseStateDir()
  const { configuration } = await readConfiguration(demoFile('windrose.yaml'))
  if (configuration === undefined) throw new CommandFailure('the demo configuration is damaged')
  const names = configuration.sites.map(({ name }) => name)
  if (!names.includes(site)) {
    throw new CommandFailure(`the demo has no site "${site}"; it has ${names.join(', ')}`, ExitCode.refused)
  }
  // Only a running demo reads the file.
  await new ControlClient({ api: api ?? localApi() }).call('GET /livez')
  const sites = readDownSites(configuration.stateDir)
  if (down) sites.add(site)
  else sites.delete(site)
  writeDownSites(configuration.stateDir, sites)
  print(
    down
      ? `stopped the origins of ${site}: answers move to other sites within seconds`
      : `started the origins of ${site}`,
  )
  print('watch: npx windrose status, or dig @127.0.0.1 -p 5300 www.gslb.example +subnet=81.2.69.0/24 +short')
}
