/** Options of which a tool uses only one. As in Pacemaker the others are no error, but each gets a warning. */
import type { Args, Occurrence } from '../os/arguments/parse.js';

/** The warnings for the options that give way to the last one on the command line. */
export const lastWins = (args: Args, names: readonly string[]): string[] =>
  overriddenBy(args.last(...names), args, names);

/** The warnings for the options that give way to the first one in `names`, wherever it is on the command line. */
export function firstListedWins(args: Args, names: readonly string[]): string[] {
  const winner = names.find((name) => args.has(name));
  return winner === undefined ? [] : overriddenBy(args.last(winner), args, names);
}

/** The warnings for those of `names` that `winner` leaves without effect. They omit values, which may be secret. */
export function overriddenBy(winner: Occurrence | undefined, { given }: Args, names: readonly string[]): string[] {
  if (!winner) return [];
  const losers = given.filter(
    ({ name, value }) => names.includes(name) && (name !== winner.name || value !== winner.value),
  );
  return [...new Set(losers.map(({ name }) => name))].map((name) =>
    name === winner.name
      ? `--${name} is given more than once: only the last one is used`
      : `--${name} is ignored: it cannot be combined with --${winner.name}`,
  );
}
