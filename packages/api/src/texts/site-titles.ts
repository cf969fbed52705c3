import type { SiteBody } from '../routes/status.ts'

/** Returns a site's title for sentences. A site that is no longer configured has its name. */
export function titlesOf(sites: readonly Pick<SiteBody, 'name' | 'title'>[]): (site: string) => string {
  const titles = new Map(sites.map(({ name, title }) => [name, title]))
  return (site) => titles.get(site) ?? site
}
