/** Hides what two runs of equivalent builds cannot share. */

/** From a build's `build.json`. */
export interface Identity {
  readonly id: string;
  readonly commit: string;
}

/** A bare version stays, since `0.5.0` is also a revision of the CIB. */
export function maskBuild(text: string, { id, commit }: Identity): string {
  const version = id.replace(/\+.*/, '').replace('~', '-');
  return text
    .replaceAll(id, 'BUILD')
    .replaceAll(`metronome ${version}`, 'metronome VERSION')
    .replaceAll(`metronome-${version}`, 'metronome-VERSION')
    .replaceAll(`(commit ${commit})`, '(commit COMMIT)');
}

export const maskRandom = (text: string): string =>
  text.replace(/(?<=cluster_uuid: )[0-9a-f]{32}\b/g, 'UUID').replace(/\bcrmsh_\d+_\d{13}\b/g, 'crmsh_PID_TIME');

const TIME_FORMATS: readonly (readonly [pattern: RegExp, toMs: (time: string) => number])[] = [
  [/\b[A-Z][a-z]{2} [A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, (time) => Date.parse(`${time} UTC`)],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, (time) => Date.parse(`${time}Z`)],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?/g, (time) => Date.parse(`${time}Z`)],
  [/\b\d{10}\b/g, (time) => Number(time) * 1000],
];

/**
 * Gives each time in `current` the value of its counterpart in `previous`, if the clock explains the difference:
 * neither is before the case began, and they are no further apart than it has lasted. So a lifetime is still compared.
 */
export function alignTimes(previous: string, current: string, startMs: number, endMs: number): string {
  const earliest = startMs - (startMs % 1000);
  return TIME_FORMATS.reduce((text, [pattern, toMs]) => {
    const counterparts = (previous.match(pattern) ?? []).filter((time) => toMs(time) >= earliest);
    return text.replace(pattern, (time) => {
      const other = toMs(time) >= earliest ? counterparts.shift() : undefined;
      return other !== undefined && Math.abs(toMs(time) - toMs(other)) <= endMs - earliest ? other : time;
    });
  }, current);
}
