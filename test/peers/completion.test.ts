import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WINDROSE } from '../support/processes.ts'
import { pressTab } from '../support/terminal.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-completion-'))
const env = { PATH: `${folder}/bin:${process.env['PATH']}`, HOME: folder, TERM: 'xterm' }

/** Each shell loads the script from a file, as it does from the Debian package. */
const SHELLS = {
  bash: { file: '.bashrc', start: 'bash --noprofile -i' },
  zsh: { file: 'functions/_windrose', start: 'zsh -d -i' },
  fish: { file: '.config/fish/completions/windrose.fish', start: 'fish -i' },
}

beforeAll(() => {
  for (const name of ['bin', 'functions', '.config/fish/completions', '.local/share/fish/generated_completions'])
    mkdirSync(join(folder, name), { recursive: true })
  symlinkSync(WINDROSE, join(folder, 'bin/windrose'))
  writeFileSync(join(folder, 'proposed.yaml'), '')
  writeFileSync(join(folder, '.zshrc'), 'fpath=(~/functions $fpath); autoload compinit; compinit -u -D\n')
  for (const [shell, { file }] of Object.entries(SHELLS))
    writeFileSync(join(folder, file), execFileSync(WINDROSE, ['completion', shell]))
})

afterAll(() => rmSync(folder, { recursive: true }))

const LINES = {
  undr: 'undrain',
  'keys dnssec roll': 'keys dnssec rollover',
  'simulate --cand': 'simulate --candidate',
  'simulate --candidate prop': 'simulate --candidate proposed.yaml',
  'simulate --candidate=prop': 'simulate --candidate=proposed.yaml',
  'top --span w': 'top --span week',
  'top --span=w': 'top --span=week',
  'override set site:fra do': 'override set site:fra down',
  'drain prop': 'drain prop',
}

test.each(Object.entries(SHELLS))('%s completes verbs, options, choices and files', async (_, { start }) => {
  const typed = Object.keys(LINES).map((line) => `windrose ${line}`)
  const completed = Object.values(LINES).map((line) => `windrose ${line}`)
  expect(await pressTab(start, typed, { cwd: folder, env })).toEqual(completed)
})
