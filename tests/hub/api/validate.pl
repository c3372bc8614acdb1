#!/usr/bin/perl
# Hands an OpenAPI file and recorded calls to JSON::Validator (Debian's libjson-validator-perl), and
# prints its errors. It reads {"description": FILE, "calls": [CALL...]} from standard input.
use strict;
use warnings;

use JSON::Validator::Schema::OpenAPIv3;
use Mojo::JSON qw(decode_json);

binmode STDOUT, ':encoding(UTF-8)';
my $input  = decode_json(do { local $/; <STDIN> });
my $schema = JSON::Validator::Schema::OpenAPIv3->new($input->{description});
print "description: $_\n" for @{$schema->errors};

sub body_of {
  my ($value, $type) = @_;
  return sub { +{exists => defined $value, value => $value, content_type => $type} };
}

for my $call (@{$input->{calls}}) {
  my @operation = @$call{qw(method path)};
  my $name      = "@operation $call->{status}";
  if (!$schema->parameters_for_response([@operation, $call->{status}])) {
    print "$name: not described\n";
    next;
  }
  # The validator would otherwise accept "1" for a number and 1 for true.
  $schema->coerce({});
  print "$name: answer $_\n" for $schema->validate_response([@operation, $call->{status}],
    {body => body_of($call->{answer}, $call->{type}), header => $call->{answer_headers}});
  next if $call->{status} >= 400;
  print "$name: call $_\n" for $schema->validate_request(\@operation,
    {body => body_of($call->{body}, 'application/json'), %{$call->{parameters}}});
}
