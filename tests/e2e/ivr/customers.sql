-- A customer with many columns, of which the last has a long name and 3,000 letters.
CREATE TABLE customer (number TEXT, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x,
	what_the_customer_is_told_before_anything_else);
INSERT INTO customer (number, what_the_customer_is_told_before_anything_else)
	VALUES ('1001', replace(hex(zeroblob(1500)), '0', 'a'));
