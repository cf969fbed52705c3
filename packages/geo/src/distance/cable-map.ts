/*
 * The main ways of the Internet. Hubs and cables are this project's own estimate, made by a language model from its knowledge of
 * public maps of sea cables. They are not fitted to measurements: add a hub because a cable lands there, never because a benchmark
 * gets better.
 */

/** Latitude and longitude in whole degrees. */
type Point = readonly [latitude: number, longitude: number]

/** Hubs by region. Inside a region there are so many lines that the great circle counts. */
export const HUB_REGIONS: readonly Readonly<Record<string, Point>>[] = [
  {
    'New York': [41, -74],
    Miami: [26, -80],
    'Los Angeles': [34, -118],
    Seattle: [48, -122],
    Dallas: [33, -97],
    'Mexico City': [19, -99],
  },
  { Panama: [9, -80], Bogota: [5, -74], 'San Juan': [18, -66] },
  { Lima: [-12, -77] },
  { Fortaleza: [-4, -39], 'Sao Paulo': [-24, -47], 'Buenos Aires': [-35, -58], Santiago: [-33, -71] },
  { London: [52, 0], Lisbon: [39, -9], Marseille: [43, 5], Frankfurt: [50, 9], Istanbul: [41, 29], Moscow: [56, 38] },
  { Tehran: [36, 51], Tashkent: [41, 69], Novosibirsk: [55, 83] },
  { Cairo: [30, 31] },
  { Jeddah: [21, 39], Dubai: [25, 55] },
  { Mumbai: [19, 73], Chennai: [13, 80], Delhi: [29, 77], Dhaka: [24, 90] },
  { Singapore: [1, 104], Bangkok: [14, 101], Jakarta: [-6, 107] },
  { 'Hong Kong': [22, 114], Manila: [15, 121], Beijing: [40, 116], Tokyo: [36, 140] },
  { Perth: [-32, 116], Sydney: [-34, 151], Auckland: [-37, 175] },
  { Dakar: [15, -17], Lagos: [6, 3] },
  { Nairobi: [-1, 37] },
  { 'Cape Town': [-34, 18], Johannesburg: [-26, 28] },
  { Mauritius: [-20, 57] },
  { Guam: [13, 145] },
  { Honolulu: [21, -158] },
  { Suva: [-18, 178] },
  { Papeete: [-18, -150] },
]

/** Cables between regions, each in both directions. */
export const CABLES: Readonly<Record<string, readonly string[]>> = {
  'New York': ['London', 'Fortaleza'],
  Miami: ['Panama', 'San Juan', 'Fortaleza'],
  Lima: ['Panama', 'Santiago'],
  Moscow: ['Novosibirsk', 'Tashkent'],
  Istanbul: ['Tehran'],
  Cairo: ['Marseille', 'Jeddah', 'Nairobi'],
  Mumbai: ['Jeddah', 'Dubai'],
  Singapore: ['Chennai', 'Hong Kong', 'Perth'],
  Tokyo: ['Seattle', 'Los Angeles', 'Sydney'],
  'Los Angeles': ['Sydney', 'Auckland'],
  Dakar: ['Lisbon'],
  Lagos: ['Cape Town'],
  Johannesburg: ['Nairobi'],
}

/**
 * Islands and their cables. Little traffic of others passes through them, so a way may begin or end on them, but not lead through
 * them from one continent to another.
 */
export const SPURS: Readonly<Record<string, readonly string[]>> = {
  Mauritius: ['Johannesburg', 'Nairobi', 'Singapore'],
  Guam: ['Tokyo', 'Manila', 'Sydney', 'Los Angeles'],
  Honolulu: ['Los Angeles', 'Tokyo', 'Sydney'],
  Suva: ['Sydney', 'Honolulu'],
  Papeete: ['Honolulu', 'Auckland'],
}
