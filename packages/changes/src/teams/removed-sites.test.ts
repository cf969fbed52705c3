import { shownNotes } from '@windrose/messages'
import { openTeams, PLATFORM, SHOP } from '@windrose/server/testing/teams'

test("a team's status names its pools at a removed site, until its files no longer have them", async () => {
  const teams = await openTeams([])
  const notesOf = async (team) =>
    shownNotes((await teams.send('own', `GET /status?team=${team}`)).json()).filter(
      ({ kind }) => kind === 'site_removed',
    )
  const shop = SHOP.replace('iad: [', 'ams: [')
  try {
    await teams.apply({ platform: PLATFORM.replace('sites:\n', 'sites:\n  ams: { country: NL }\n'), shop })
    expect(await notesOf('shop')).toEqual([])
    await teams.apply({ shop })
    expect(await notesOf('shop')).toMatchObject([
      { kind: 'site_removed', message: expect.stringContaining('ignored: shop/ams;') },
    ])
    expect(await notesOf('mail')).toEqual([])
    await teams.apply({})
    expect(await notesOf('shop')).toEqual([])
  } finally {
    await teams.close()
  }
})
