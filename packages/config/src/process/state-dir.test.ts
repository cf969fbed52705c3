import os from 'node:os'
import { defaultStateDir } from './state-dir.ts'

describe('the default state directory', () => {
  const { XDG_STATE_HOME } = process.env

  beforeEach(() => {
    jest.spyOn(process, 'getuid').mockReturnValue(18001)
    delete process.env['XDG_STATE_HOME']
  })

  afterEach(() => {
    jest.restoreAllMocks()
    if (XDG_STATE_HOME !== undefined) process.env['XDG_STATE_HOME'] = XDG_STATE_HOME
  })

  test('a user without a home gets a temporary directory', () => {
    jest.spyOn(os, 'homedir').mockImplementation(() => {
      throw new Error('uv_os_homedir returned ENOENT')
    })
    expect(defaultStateDir()).toBe(`${os.tmpdir()}/windrose-18001`)
  })

  test('a user with a home gets a directory there', () => {
    jest.spyOn(os, 'homedir').mockReturnValue('/home/me')
    expect(defaultStateDir()).toBe('/home/me/.local/state/windrose')
    process.env['XDG_STATE_HOME'] = '/state'
    expect(defaultStateDir()).toBe('/state/windrose')
  })

  test('a service of systemd uses the directory of its unit', () => {
    process.env['STATE_DIRECTORY'] = '/var/lib/windrose:/var/lib/other'
    expect(defaultStateDir()).toBe('/var/lib/windrose')
    delete process.env['STATE_DIRECTORY']
  })
})
