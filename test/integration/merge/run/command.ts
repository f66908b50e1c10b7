/** A user's command as plain data, so that it can be printed, dropped and replayed. */

export interface Command {
  /**
   * The command line, split at blanks outside of crm. `{{XPATH}}` stands for the id of the element that the user
   * looked up first, `{new}` for `newName` and `{file}` for a file that holds `input`.
   */
  readonly line: string;
  /** Standard input, or the text that the user leaves in the editor or in `{file}`. */
  readonly input?: string;
  /** The name that a rename gives. Without `input`, the editor changes only the id to it. */
  readonly newName?: string;
  /** It states a whole object or entry, although the user means only the differences from the previous one. */
  readonly replaces?: boolean;
}

export const UPGRADE: Command = { line: 'cibadmin --upgrade --force' };

export function describe({ line, input, newName }: Command): string {
  const text = line.replace('{new}', newName ?? '');
  if (input !== undefined) return `${text} <<< ${input}`;
  return newName === undefined || line.includes('{new}') ? text : `${text} (changes the id to ${newName})`;
}
