/** Which packages this machine cannot make or run. The npm package and the chart need no tool of Debian. */
import { spawnSync } from 'node:child_process'

const lacks = (program) => spawnSync(program, ['--version']).error !== undefined

export const makesDebian = !lacks('dpkg-deb')
/** An image has the files of the Debian package. */
export const makesImages = makesDebian && !lacks('mmdebstrap')

/** The programs that run the images in `--verify`, each with its Debian package. */
const RUNNERS = { crun: 'crun', 'qemu-aarch64-static': 'qemu-user-static' }
export const notRun = Object.entries(RUNNERS).flatMap(([program, name]) =>
  lacks(program) ? `running the images needs ${program}: apt install ${name}` : [],
)

export const notMade = [
  ...(makesDebian ? [] : ['the Debian packages and the archives need dpkg-deb: build on Debian, or install dpkg']),
  ...(makesImages ? [] : ['the container images need dpkg-deb and mmdebstrap: apt install mmdebstrap']),
]
