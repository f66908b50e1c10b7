/**
 * Tells the runtime that a large structure is no longer in use. Node needs no such hint; the executable substitutes
 * `build/bun/garbage.js`.
 */
export function releaseGarbage(): void {}
