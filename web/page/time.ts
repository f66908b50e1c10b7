/** The time of an event, with its day unless that is today. */
export function timeText(time: number): string {
  const date = new Date(time);
  const isToday = date.toDateString() === new Date().toDateString();
  const day = { month: 'short', day: 'numeric' } as const;
  return date.toLocaleString(undefined, {
    ...(isToday ? { second: '2-digit' } : day),
    hour: '2-digit',
    minute: '2-digit',
  });
}
