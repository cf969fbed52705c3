/** The container image: the Debian package unpacked, the libraries of Debian that Node.js needs, and nothing else. */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { ROOT, run } from '../run.mjs'
import { EXAMPLE } from './debian-package.mjs'
import { tarFolder } from './tar.mjs'

const OWNER = 65532

/** cap_net_bind_service=ep, as setcap writes it: the image's user may listen on port 53 (struct vfs_cap_data). */
const PORT_53 = Buffer.from('0100000200040000000000000000000000000000', 'hex')

/**
 * Writes the image as an OCI archive, for `podman load` and `docker load`. `tree` is the folder of the Debian package.
 */
export async function writeImage(folder, out, { version, date, architecture, tree }) {
  const root = join(folder, 'rootfs')
  await rm(folder, { recursive: true, force: true })
  await mkdir(folder, { recursive: true })
  run('mmdebstrap', [
    '--quiet',
    '--variant=extract',
    `--architectures=${architecture}`,
    '--include=libc6,libstdc++6,libgcc-s1,libatomic1',
    'bookworm',
    root,
  ])
  const libraries = await readLibraries(root)
  for (const part of ['dev', 'proc', 'sys', 'run', 'var', 'etc', 'tmp']) {
    await rm(join(root, part), { recursive: true, force: true })
  }
  // Licences stay with what they are for.
  run('find', [join(root, 'usr/share/doc'), '-type', 'f', '!', '-name', 'copyright', '-delete'])
  for (const part of ['etc', 'usr/bin', 'usr/lib/windrose', 'usr/share/doc/windrose/copyright']) {
    await cp(join(tree, part), join(root, part), { recursive: true, verbatimSymlinks: true })
  }
  await placeExample(join(tree, EXAMPLE), join(root, 'etc/windrose'))
  await mkdir(join(root, 'var/lib/windrose'), { recursive: true })
  await mkdir(join(root, 'tmp'))
  await writeFile(join(root, 'etc/passwd'), `windrose:x:${OWNER}:${OWNER}::/var/lib/windrose:/usr/sbin/nologin\n`)
  await writeFile(join(root, 'etc/group'), `windrose:x:${OWNER}:\n`)

  const layer = await tarFolder(root, {
    date,
    ownerOf: (path) => (path === 'var/lib/windrose' || path === 'tmp' ? OWNER : 0),
    capabilitiesOf: (path) => (path === `usr/lib/windrose/${version}/node` ? PORT_53 : undefined),
  })
  const created = new Date(date * 1000).toISOString()
  const configuration = {
    created,
    architecture,
    os: 'linux',
    config: await readDockerfile(version),
    rootfs: { type: 'layers', diff_ids: [`sha256:${sha256(layer)}`] },
    history: [{ created, created_by: 'npm run release' }],
  }
  const name = `windrose-${version}-image-${architecture}.tar`
  await writeArchive(join(folder, 'oci'), join(out, name), { version, date, configuration, layer })
  return { name, libraries }
}

/** A published port does not reach the loopback address of a container, so here the example listens on all addresses. */
export async function placeExample(example, folder) {
  for (const name of ['windrose.yaml', 'gslb.example.zone']) await cp(join(example, name), join(folder, name))
  const file = join(folder, 'windrose.yaml')
  await writeFile(file, (await readFile(file, 'utf8')).replace(/^listen: .*$/m, 'listen: ["0.0.0.0:53", "[::]:53"]'))
}

/** The sources of the Debian packages in a folder, with their versions: `glibc (2.36-9) bookworm; ...` begins a changelog. */
async function readLibraries(root) {
  const documents = join(root, 'usr/share/doc')
  const changelogs = (await readdir(documents)).map((name) => join(documents, name, 'changelog.Debian.gz'))
  const texts = await Promise.all(changelogs.filter(existsSync).map((file) => readFile(file)))
  return Object.fromEntries(texts.map((text) => /^(\S+) \((\S+)\)/.exec(gunzipSync(text)).slice(1)))
}

/** The image layout of the OCI: blobs by their checksums, and an index that names the manifest. Docker reads its own manifest.json. */
async function writeArchive(folder, file, { version, date, configuration, layer }) {
  const blobs = join(folder, 'blobs/sha256')
  await mkdir(blobs, { recursive: true })
  const add = async (mediaType, octets) => {
    const digest = sha256(octets)
    await writeFile(join(blobs, digest), octets)
    return { mediaType: `application/vnd.oci.image.${mediaType}`, digest: `sha256:${digest}`, size: octets.length }
  }
  // Podman finds the second one as "windrose".
  const names = [version, 'latest'].map((tag) => `localhost/windrose:${tag}`)
  const manifest = {
    schemaVersion: 2,
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    config: await add('config.v1+json', json(configuration)),
    layers: [await add('layer.v1.tar+gzip', gzipSync(layer))],
  }
  const pathOf = ({ digest }) => `blobs/${digest.replace(':', '/')}`
  const forDocker = { Config: pathOf(manifest.config), RepoTags: names, Layers: manifest.layers.map(pathOf) }
  await writeFile(join(folder, 'manifest.json'), json([forDocker]))
  const described = await add('manifest.v1+json', json(manifest))
  const manifests = names.map((name) => ({
    ...described,
    annotations: {
      'io.containerd.image.name': name,
      'org.opencontainers.image.ref.name': name.slice(name.indexOf(':') + 1),
    },
  }))
  await writeFile(join(folder, 'index.json'), json({ schemaVersion: 2, manifests }))
  await writeFile(join(folder, 'oci-layout'), json({ imageLayoutVersion: '1.0.0' }))
  await writeFile(file, await tarFolder(folder, { date }))
}

/** What the image runs, as the Dockerfile says. */
async function readDockerfile(version) {
  const text = await readFile(join(ROOT, 'Dockerfile'), 'utf8')
  const valuesOf = (instruction) =>
    [...text.matchAll(new RegExp(`^${instruction} (.*)$`, 'gm'))].map(([, value]) => value)
  const [user] = valuesOf('USER')
  return {
    User: user,
    ExposedPorts: Object.fromEntries(valuesOf('EXPOSE').flatMap((ports) => ports.split(' ').map((port) => [port, {}]))),
    Entrypoint: JSON.parse(valuesOf('ENTRYPOINT')[0]),
    Cmd: JSON.parse(valuesOf('CMD')[0]),
    Volumes: Object.fromEntries(valuesOf('VOLUME').map((volume) => [volume, {}])),
    Labels: { 'org.opencontainers.image.title': 'windrose', 'org.opencontainers.image.version': version },
  }
}

function sha256(octets) {
  return createHash('sha256').update(octets).digest('hex')
}

function json(value) {
  return Buffer.from(JSON.stringify(value))
}
