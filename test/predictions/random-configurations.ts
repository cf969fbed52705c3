import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { readConfiguration } from '@windrose/config'
import { configurationSchema } from '@windrose/config/schema/settings'
import { listSchemaKeys } from '@windrose/config/testing/schema-keys'
import { changeAlong } from './schema-values.ts'
import { drawSkeleton } from './words.ts'
import { writeWorld } from './world.ts'

const WAYS = listSchemaKeys()

/** Every key of windrose.yaml, such as `services.*.ttl.max`. */
export const KEYS = [...WAYS.keys()]

/**
 * Makes valid configurations by changing random keys of the schema, so a new key joins by itself. Settings are the plain value
 * of windrose.yaml, and are never edited. Guarantees in them may be broken.
 */
export class RandomConfigurations {
  /** Has the files of `writeWorld`. */
  folder = mkdtempSync(join(tmpdir(), 'windrose-predictions-'))

  constructor() {
    writeWorld(this.folder)
  }

  /** A few services, after up to a dozen changes of these keys. */
  async draw(draw, keys = KEYS) {
    let settings = drawSkeleton(draw)
    for (let left = draw.between(3, 12); left > 0; left--) {
      settings = (await this.change(draw, settings, drawKey(draw, keys)))?.settings ?? settings
    }
    return settings
  }

  /**
   * Sets, changes or removes one key. Returns the new `settings` and the `path` of the change, which is shorter than the key if
   * what contains the key is new. Undefined if no valid change was found.
   */
  async change(draw, settings, key, tries = 20) {
    const before = configurationSchema.parse(settings)
    for (let left = tries; left > 0; left--) {
      const at = { draw, settings, key: '', path: [] }
      const { value, path } = changeAlong(draw.pick(WAYS.get(key)), settings, at)
      const changed = JSON.parse(JSON.stringify(value))
      const { success, data } = configurationSchema.safeParse(changed)
      if (!success || isDeepStrictEqual(data, before)) continue
      const { configuration } = await readConfiguration(this.write(changed, 'tried.yaml'), { env: {} })
      if (configuration !== undefined) return { settings: changed, path }
    }
    return undefined
  }

  /** Returns the path of the file. */
  write(settings, name) {
    writeFileSync(join(this.folder, name), JSON.stringify(settings, undefined, 1))
    return join(this.folder, name)
  }

  remove() {
    rmSync(this.folder, { recursive: true })
  }
}

/** Half of them are keys of services, and all other sections are equally likely, however many keys they have. */
export function drawKey(draw, keys = KEYS) {
  const sectionOf = (key) => key.split('.')[0]
  const sections = [...new Set(keys.map(sectionOf))]
  const section = sections.includes('services') && draw.chance(0.5) ? 'services' : draw.pick(sections)
  return draw.pick(keys.filter((key) => sectionOf(key) === section))
}

/** The seeds of a judge: `count` fixed ones, or the new ones that `npm run fuzz` asks for. */
export function seedsOf(count) {
  const { FUZZ_PREDICTIONS: times = '1', FUZZ_SEED: first = '1' } = process.env
  return Array.from({ length: count * Number(times) }, (_, i) => Number(first) + i)
}
