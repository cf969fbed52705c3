import type { ReloadBody } from '@windrose/api/routes/status'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'

test('a reload that renames a site that is forced up warns that the override matches no endpoint', async () => {
  const server = await openFixture()
  const api = await openApi(server)
  const made = await api.post('/api/v1/overrides', {
    target: 'fra',
    action: 'up',
    reason: 'update',
    author: 'alice',
  })
  const message = `override ${made.json().override.id} (up site:fra) matches no endpoint: there is no site "fra"`
  const messages = async (): Promise<readonly string[]> => {
    const { warnings } = (await api.post('/api/v1/reload')).json() as ReloadBody
    return warnings.map((warning) => warning.message)
  }
  expect(await messages()).not.toContain(message)
  server.writeConfig(CONFIG.replaceAll('fra', 'muc'))
  expect(await messages()).toContain(message)
  await api.close()
  await server.close()
})
