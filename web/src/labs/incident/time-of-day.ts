// Compares the core's times of day, such as `17:40`, across midnight.
const MINUTES_PER_DAY = 24 * 60;

export function minuteOfDay(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return 60 * hours + minutes;
}

export const minutesAgo = (time: string, now: string): number => (minuteOfDay(now) - minuteOfDay(time) + MINUTES_PER_DAY) % MINUTES_PER_DAY;
