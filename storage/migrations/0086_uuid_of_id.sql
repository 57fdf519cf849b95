-- The opposite of type_id, so that an account which a record names is found by its index.

create function uuid_of_id(id text) returns uuid language sql immutable strict parallel safe as $$
  select (lpad(to_hex(substr(bits, 3, 64)::bit(64)::bigint), 16, '0') || lpad(to_hex(substr(bits, 67)::bit(64)::bigint), 16, '0'))::uuid
  from (select string_agg((strpos('0123456789abcdefghjkmnpqrstvwxyz', digit) - 1)::bit(5)::text, '' order by place)
        from regexp_split_to_table(substring(id from '^[a-z]+_([0-9a-z]{26})$'), '') with ordinality digits(digit, place)) whole(bits)
$$;
