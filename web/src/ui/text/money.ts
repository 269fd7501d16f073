// How money is written, in every language.

export const BAHT = '฿';
