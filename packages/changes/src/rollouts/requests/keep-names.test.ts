import { CONFIG, inlineCompiler, openFixture } from '@windrose/server/testing/server'
import { refuseRemovedNames } from './keep-names.ts'

test('a host counts as removed if its template goes, but not if its source stops listing it', async () => {
  const server = await openFixture(CONFIG)
  try {
    const { compiled: without } = server.served.current
    const { file } = without.configuration
    const text = CONFIG.replace('services:\n', 'services:\n  app: { policy: all, pools: { fra: [] } }\n')
    const contents = new Map([[file, Buffer.from(`${text}    templates: { "*.apps": app }\n`)]])
    const listed = await inlineCompiler.everything({ file, contents, hosts: ['a.apps.gslb.example.com'] })
    const unlisted = await inlineCompiler.everything({ file, contents })
    expect(() => refuseRemovedNames(listed, without)).toThrow('1 steered name: a.apps.gslb.example.com')
    expect(() => refuseRemovedNames(listed, unlisted)).not.toThrow()
  } finally {
    await server.close()
  }
})
