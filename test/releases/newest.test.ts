import { frozenReleases } from './release.ts'
import { tryRelease } from './try-release.ts'

describe.each(frozenReleases().slice(-1))('release %s', tryRelease)
