/** Writes tar archives (POSIX pax) that depend on nothing but names, modes and contents of files. */
import { isUtf8 } from 'node:buffer'
import { lstat, readdir, readFile, readlink } from 'node:fs/promises'
import { join } from 'node:path'
import { packTar } from 'modern-tar'

/**
 * The archive of all that is in `folder`, sorted by name. `date` is seconds since 1970. `ownerOf(path)` gives the number of
 * user and group, root's by default; `capabilitiesOf(path)` the octets of the attribute security.capability, if any.
 */
export async function tarFolder(folder, { date, prefix = '', ownerOf = () => 0, capabilitiesOf = () => undefined }) {
  const entries = []
  for (const path of await listFiles(folder, '')) {
    const file = join(folder, path)
    const found = await lstat(file)
    const isFolder = found.isDirectory()
    const capabilities = capabilitiesOf(path)
    const header = {
      name: `${prefix}${path}${isFolder ? '/' : ''}`,
      type: isFolder ? 'directory' : found.isSymbolicLink() ? 'symlink' : 'file',
      size: found.isFile() ? found.size : 0,
      mode: modeOf(found),
      mtime: new Date(date * 1000),
      uid: ownerOf(path),
      gid: ownerOf(path),
      ...(found.isSymbolicLink() && { linkname: await readlink(file) }),
      ...(capabilities && { pax: { 'SCHILY.xattr.security.capability': textOfAttribute(capabilities) } }),
    }
    entries.push({ header, body: found.isFile() ? await readFile(file) : undefined })
  }
  return Buffer.from(await packTar(entries))
}

/** The library writes the values of pax records as UTF-8. */
function textOfAttribute(octets) {
  if (!isUtf8(octets)) throw new Error(`cannot put the attribute ${octets.toString('hex')} into an archive`)
  return octets.toString()
}

/** Every file and folder below `folder`, each folder before what is in it. */
async function listFiles(folder, path) {
  const entries = await readdir(join(folder, path), { withFileTypes: true })
  const names = entries.sort((a, b) => (a.name < b.name ? -1 : 1))
  const lists = []
  for (const entry of names) {
    const inner = path === '' ? entry.name : `${path}/${entry.name}`
    lists.push([inner], entry.isDirectory() ? await listFiles(folder, inner) : [])
  }
  return lists.flat()
}

/** What a umask has left over would make the archive depend on who made it. */
function modeOf(found) {
  if (found.isSymbolicLink()) return 0o777
  if (found.isDirectory()) return found.mode & 0o1000 ? 0o1777 : 0o755
  return found.mode & 0o100 ? 0o755 : 0o644
}
