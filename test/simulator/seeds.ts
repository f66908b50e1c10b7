/**
 * Seeds are fixed, so that a run is repeatable. `SEED=n` runs that seed alone, `SEEDS=n` sets how many run, and
 * `FIRST_SEED=n` where they start: `npm run test:long` draws it at random.
 */
export const FIRST_SEED = Number(process.env['SEED'] ?? process.env['FIRST_SEED'] ?? 1);

export const seedsOr = (usual: number): number =>
  Number(process.env['SEEDS'] ?? (process.env['SEED'] === undefined ? usual : 1));

/** For the tests in this directory: `npm test` runs the quick number of seeds, and the integration suite all of them. */
export const simulationSeeds = (usual: number, quick: number = Math.ceil(usual / 10)): number =>
  seedsOr(process.env['METRONOME_QUICK'] ? quick : usual);
