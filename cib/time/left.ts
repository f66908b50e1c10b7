/** The time until a deadline. Both are milliseconds since 1970-01-01 UTC. The web page uses this too. */

export const secondsLeft = (deadline: number, now: number): number => Math.max(0, Math.ceil((deadline - now) / 1000));

/** `4m 12s left`, or `overdue`. */
export function timeLeft(deadline: number, now: number): string {
  const seconds = secondsLeft(deadline, now);
  if (seconds === 0) return 'overdue';
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor(seconds / 60) % 60;
  if (hours > 0) return `${hours}h ${minutes}m left`;
  return minutes > 0 ? `${minutes}m ${seconds % 60}s left` : `${seconds}s left`;
}
