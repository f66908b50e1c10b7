import { setTimeout as pause } from 'node:timers/promises';

/** The options of ../cluster.mjs. */
export const options = JSON.parse(process.env.BENCH_OPTIONS);

/** @returns the seconds that it took */
export async function until(what, holds, { interval = 20, timeout = 900_000 } = {}) {
  const begun = performance.now();
  while (!holds()) {
    if (performance.now() - begun > timeout) throw new Error(`timed out waiting until ${what}`);
    await pause(interval);
  }
  return (performance.now() - begun) / 1000;
}

export const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

export function printRow(title, cells) {
  const texts = cells.map((cell) => (typeof cell === 'number' ? cell.toFixed(2) : cell).padStart(12));
  console.log(title.padEnd(44) + texts.join(''));
}
