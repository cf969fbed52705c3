/** What comes with the packages: their checksums, and the list of all software inside. */
import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

/** SHA256SUMS, for `sha256sum --check`. */
export async function writeSums(out, files) {
  const lines = []
  for (const file of [...files].sort()) {
    const sum = createHash('sha256').update(await readFile(join(out, file)))
    lines.push(`${sum.digest('hex')}  ${file}\n`)
  }
  await writeFile(join(out, 'SHA256SUMS'), lines.join(''))
}

/** The software bill of materials, as CycloneDX 1.5. Returns the name of the file. */
export async function writeSbom(out, { version, date, packages, node, libraries }) {
  const component = (name, itsVersion, license) => ({
    type: 'library',
    name,
    version: itsVersion,
    purl: `pkg:npm/${name.replace('@', '%40')}@${itsVersion}`,
    licenses: [/^[\w.-]+$/.test(license) ? { license: { id: license } } : { expression: license }],
  })
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: {
      timestamp: new Date(date * 1000).toISOString(),
      component: { type: 'application', name: 'windrose', version, purl: `pkg:npm/windrose@${version}` },
    },
    components: [
      ...packages.map((one) => component(one.name, one.version, one.license)),
      {
        type: 'platform',
        name: 'node',
        version: node,
        description: 'in the Debian packages, archives and images',
        cpe: `cpe:2.3:a:nodejs:node.js:${node}:*:*:*:*:*:*:*`,
      },
      ...Object.entries(libraries).map(([name, itsVersion]) => ({
        type: 'library',
        name,
        version: itsVersion,
        description: 'in the images',
        purl: `pkg:deb/debian/${name}@${encodeURIComponent(itsVersion)}?arch=source&distro=debian-12`,
      })),
    ],
  }
  const name = `windrose-${version}.cdx.json`
  await writeFile(join(out, name), `${JSON.stringify(sbom, undefined, 2)}\n`)
  return name
}
