import type { Level } from '../level.js';
import { COMMON, UP } from './common.js';

/** A level with the commands that every level has. */
export const level = (spec: Level): Level => ({
  ...spec,
  entries: [...spec.entries, ...COMMON, ...(spec.name === 'root' ? [] : [upCommand(spec)])],
});

/** A level with its own `up` command gets only `back` and `end`. */
const upCommand = ({ entries }: Level) =>
  entries.some(({ name }) => name === UP.name) ? { ...UP, name: 'back', aliases: ['end'] } : UP;
