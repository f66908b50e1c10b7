const LONG_FACTOR = 10;

/** How many random cases a test tries: this many in `npm test`, more in `npm run test:long`. */
export const scaled = (cases: number): number => (process.env['METRONOME_LONG'] ? cases * LONG_FACTOR : cases);
