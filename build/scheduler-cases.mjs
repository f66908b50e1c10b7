// @ts-check
/** npm run scheduler-cases: prints the directory of Pacemaker's scheduler cases. Exits with 2 if it cannot fetch them. */
import { FetchFailed, schedulerCases } from './pacemaker.mjs';

try {
  console.log(schedulerCases());
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = error instanceof FetchFailed ? 2 : 1;
}
