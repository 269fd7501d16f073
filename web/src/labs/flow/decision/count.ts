// Formats a count for the decisions' text. English and Thai group digits in the same way.
export const count = (value: number): string => value.toLocaleString('en');
