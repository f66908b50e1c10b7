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

/** Yields the path of each run, which that run extends. */
function* pathsOf(only: string | undefined): Generator<Step[]> {
  const path: Step[] = only?.split(',').map((chosen) => ({ chosen: Number(chosen), count: 0 })) ?? [];
  do yield path;
  while (only === undefined && advance(path));
}

const withReplay = (error: unknown, path: readonly Step[]): Error =>
  new Error(`CHOICES=${path.map(({ chosen }) => chosen).join(',')} ${(error as Error).message}`, { cause: error });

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
  let runs = 0;
  for (const path of pathsOf(only)) {
    runs++;
    try {
      scenario(new Choices(path));
    } catch (error) {
      throw withReplay(error, path);
    }
  }
  return runs;
}

/** Like `explore`, for a scenario with promises. */
export async function exploreAsync(
  scenario: (choices: Choices) => Promise<void>,
  only: string | undefined = process.env['CHOICES'],
): Promise<void> {
  for (const path of pathsOf(only))
    await scenario(new Choices(path)).catch((error: unknown) => {
      throw withReplay(error, path);
    });
}
