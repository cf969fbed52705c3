import { PLATFORM, readWithTeams } from '../testing/teams.ts'

const problemsOf = async (from, to) =>
  (await readWithTeams({ teams: {}, platform: PLATFORM.replace(from, to) })).problems

test.each([
  ['a mistyped check', 'networks:', 'checks: [open, secert], networks:', 'secert', /secret/],
  ['an unknown check', 'networks:', 'checks: [zzz], networks:', 'zzz', /an entry in "checks"/],
  ['an empty label', '_dmarc.example.org', 'a..example.org', 'a..example', /a full name/],
  ['a * below the first label', '_dmarc.example.org', 'a.*.example.org', 'a.*', /a full name/],
  ["another team's name", '_dmarc.example.org', 'a.example.org, b.shop.example.org', 'b.shop', /one team/],
  ['an invalid network', '192.0.2.0/25', '192.0.2.0/25, 10.0.0.0/33', '10.0.0.0/33', /./],
])('a grant with %s has an error at that entry, with a hint', async (_, from, to, entry, hint) => {
  const [{ position, ...problem }, ...others] = await problemsOf(from, to)
  const line = PLATFORM.replace(from, to).split('\n')[position.line - 1]
  expect([position.column, problem.hint, others]).toEqual([line.indexOf(entry) + 1, expect.stringMatching(hint), []])
})

test('a team may be granted a name below its own pattern', async () => {
  expect(await problemsOf('[shop.example.org,', '[a.shop.example.org,')).toEqual([])
})
