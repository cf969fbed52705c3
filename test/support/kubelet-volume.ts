import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Writes the files of a ConfigMap or Secret as the kubelet does: they are in a hidden folder, and each name is a link through the
 * link `..data`.
 */
export function writeVolume(folder: string, files: Readonly<Record<string, string | Uint8Array>>, mode: number): void {
  const version = '..2027_01_01_00_00_00.1'
  mkdirSync(join(folder, version), { recursive: true })
  symlinkSync(version, join(folder, '..data'))
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(folder, version, name), content)
    chmodSync(join(folder, version, name), mode)
    symlinkSync(join('..data', name), join(folder, name))
  }
}
