// @ts-check
import { ROOT, run } from '../run.mjs'

/**
 * The PATH for dpkg, with replacements for the four helpers through which a package enables and starts its service. They apply to one call
 * of apt, so nothing is left to undo, however the call ends.
 */
const DPKG_PATH = `${ROOT}scripts/debian/no-services:/usr/sbin:/usr/bin:/sbin:/bin`

/**
 * Installs Debian packages as root, and leaves their services disabled and stopped. Ends this process if apt fails.
 * @param {readonly string[]} packages
 */
export function installPackages(packages) {
  const install = ['install', '-y', '-q', '--no-install-recommends', '--no-remove', ...packages]
  run('apt-get', ['update', '-q'])
  run('apt-get', [...install, '--download-only'])
  // In its own session apt finishes after Ctrl-C. The next apt would complete a half-installed package, and enable its service.
  run('setsid', ['--wait', 'apt-get', ...install, '-o', `DPkg::Path=${DPKG_PATH}`], {
    DEBIAN_FRONTEND: 'noninteractive',
  })
}
