import { Running } from '../support/processes.ts'

test('clients soon get the other sites when a site is destroyed with its name server and store, and return when it is rebuilt', async () => {
  const chaos = new Running(process.execPath, ['scripts/chaos.mjs', '--built', '--short'])
  const code = await chaos.closed
  if (code !== 0) throw new Error(chaos.output)
})
