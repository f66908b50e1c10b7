/**
 * Exhaustive checks of deterministic code that cannot be copied in mid-run. A scenario asks for its choices, and is
 * replayed from the start for each combination of them, depth first.
 */
import assert from 'node:assert/strict';

interface Step {
  chosen: number;
  readonly count: number;
}

export class Choices {
  private depth = 0;

  /** @param path the choices to repeat; further ones take their first option and are appended */
  constructor(private readonly path: Step[]) {}

  /** A whole number from 0 to below `count`. */
  below(count: number): number {
    assert(count > 0, 'a choice has an option');
    if (count === 1) return 0;
    if (this.depth === this.path.length) this.path.push({ chosen: 0, count });
    const step = this.path[this.depth++] as Step;
    assert(step.count === count || step.count === 0, 'the scenario is deterministic');
    return step.chosen;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }

  /** False first. */
  flip(): boolean {
    return this.below(2) === 1;
  }
}

/** @returns false if the path was the last */
function advance(path: Step[]): boolean {
  while (path.length > 0) {
    const last = path.at(-1) as Step;
    if (++last.chosen < last.count) return true;
    path.pop();
  }
  return false;
}

/**
 * Runs a scenario with every combination of its choices. It bounds itself, by asking for none when its budget of faults
 * is spent. `CHOICES=0,2,1` runs that combination alone.
 * @returns the number of runs
 * @throws the first failure, with the choices that replay it
 */
export function explore(
  scenario: (choices: Choices) => void,
  only: string | undefined = process.env['CHOICES'],
): number {
  const path: Step[] = only?.split(',').map((chosen) => ({ chosen: Number(chosen), count: 0 })) ?? [];
  let runs = 0;
  do {
    runs++;
    try {
      scenario(new Choices(path));
    } catch (error) {
      const replay = path.map(({ chosen }) => chosen).join(',');
      throw new Error(`CHOICES=${replay} ${(error as Error).message}`, { cause: error });
    }
  } while (only === undefined && advance(path));
  return runs;
}
