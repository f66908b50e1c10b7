import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { isYes } from '../../lib/command/boolean.js';
import { readUserValues, systemFile, userFile, writeUserValues } from '../../lib/command/crm-conf.js';
import { readValues, type Values } from '../../lib/command/ini-file.js';
import type { Environment } from '../../lib/os/environment.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { checkValue, defaultOf, type Preference } from './preference.js';
import { PREFERENCES, SAFETY_OPTIONS } from './table.js';

/** The options of one file. */
interface Stored {
  readonly values: Values;
  /** For each option whose value is invalid, the error. */
  readonly invalid: ReadonlyMap<string, string>;
}

const noOptions = (): Stored => ({ values: new Map(), invalid: new Map() });

/** The user's options. In order of precedence: the command line, the user's file, the system's file, the defaults. */
export class Preferences {
  private readonly unsaved: Values = new Map();
  /** Set with `-o`. */
  private readonly overrides: Values = new Map();

  private constructor(
    private readonly env: Environment,
    private readonly system: Stored,
    private user: Stored,
    /** The error that made the files unusable. */
    private readonly fault?: CibError,
  ) {}

  /** @param onError called if a file is invalid. The defaults then apply, and the files are never overwritten. */
  static load(env: Environment, onError: (fault: CibError) => void, warn: (text: string) => void): Preferences {
    const file = systemFile(env);
    for (const each of [file, userFile(env)])
      if (each !== undefined && existsSync(each) && readIfReadable(each) === undefined)
        warn(`cannot read ${each}: ignoring its options, including obscure_pattern`);
    try {
      const system = validValues(file === undefined ? new Map() : readValues(file), warn);
      return new Preferences(env, system, validValues(readUserValues(env), warn));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      onError(error);
      return new Preferences(env, noOptions(), noOptions(), error);
    }
  }

  /** @throws CibError `EINVAL` if there is no such option */
  get(name: string): string {
    const preference = this.find(name);
    return this.user.values.get(name) ?? this.system.values.get(name) ?? defaultOf(preference, this.env);
  }

  /** @throws CibError `EINVAL` if a mistake in a file hides the intended value of a safety option */
  requireSafetyOptions(): void {
    if (this.fault)
      throw new CibError('EINVAL', `cannot read the options: ${this.fault.located}; nothing was run. Correct the file`);
    for (const name of SAFETY_OPTIONS) {
      if (this.user.values.has(name)) continue;
      const error = this.user.invalid.get(name) ?? this.system.invalid.get(name);
      if (error === undefined) continue;
      throw new CibError(
        'EINVAL',
        `invalid ${name} in crm.conf: ${error}; nothing was run. Correct the file, or run: crm options set ${name} VALUE`,
      );
    }
  }

  isOn(name: string): boolean {
    return isYes(this.get(name));
  }

  /** @throws CibError `EINVAL` if there is no such option, or it cannot have this value */
  set(name: string, value: string): void {
    checkValue(this.find(name), value, this.env);
    this.user.values.set(name, value);
    this.unsaved.set(name, value);
    this.overrides.delete(name);
  }

  /** As `set`, but for this run only. */
  override(name: string, value: string): void {
    checkValue(this.find(name), value, this.env);
    this.user.values.set(name, value);
    this.overrides.set(name, value);
  }

  /** Whether the value comes from a file, rather than from the defaults or this run. */
  isSaved(name: string): boolean {
    return this.configured.includes(name) && !this.unsaved.has(name) && !this.overrides.has(name);
  }

  /** Names of options that a file or the user has set, sorted. */
  get configured(): string[] {
    const names = new Set([...this.system.values.keys(), ...this.user.values.keys()]);
    return PREFERENCES.map(({ name }) => name).filter((name) => names.has(name));
  }

  /** Discard unsaved changes. */
  reset(): void {
    this.unsaved.clear();
    this.overrides.clear();
    this.user = this.fault ? noOptions() : validValues(readUserValues(this.env), () => {});
  }

  /**
   * Merge the changes into the user's file, which another process may have changed.
   * @throws CibError if the file cannot be written, or was invalid
   */
  save({ withOverrides = false } = {}): void {
    const changes = [...(withOverrides ? this.overrides : []), ...this.unsaved];
    if (changes.length === 0) return;
    if (this.fault) throw this.fault;
    writeUserValues(this.env, new Map([...withStandardNames(readUserValues(this.env)), ...changes]));
    this.unsaved.clear();
  }

  private find(name: string): Preference {
    const found = PREFERENCES.find((preference) => preference.name === name);
    if (found) return found;
    const [section] = name.split('.');
    const known = PREFERENCES.some((preference) => preference.name.startsWith(`${section}.`));
    throw new CibError('EINVAL', known ? `Setting invalid option ${name}` : `Setting invalid section ${section}`);
  }
}

const preferenceNamed = (given: string): Preference | undefined =>
  PREFERENCES.find(({ name }) => name.toLowerCase() === given.toLowerCase());

/** crmsh ignores the case of names, and saves OCF_1_1_SUPPORT in lower case. */
const withStandardNames = (values: Values): Values =>
  new Map([...values].map(([name, value]) => [preferenceNamed(name)?.name ?? name, value]));

/** Programs and directories are not checked, because a shared file may name some that this host lacks. */
const CHECKED_KINDS = ['boolean', 'choice', 'seconds'];

function validValues(stored: Values, warn: (text: string) => void): Stored {
  const values = withStandardNames(stored);
  const invalid = new Map<string, string>();
  for (const [name, value] of values) {
    const preference = preferenceNamed(name);
    if (!preference || !CHECKED_KINDS.includes(preference.kind)) continue;
    try {
      checkValue(preference, value.toLowerCase(), {});
      values.set(name, value.toLowerCase());
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      warn(`crm.conf: ignoring ${name}: ${error.message}`);
      values.delete(name);
      invalid.set(name, error.message);
    }
  }
  return { values, invalid };
}
